// The gauges of an application that belong to no tier: its warnings and its availability target.
//
// Thread safety: as ObjectSeries.
#pragma once

#include <string>

#include "base/json_fwd.h"
#include "runtime/object_series.h"

namespace reconcile {

void defineAppGauges(runtime::ObjectSeries& series);

void measureWarnings(runtime::ObjectSeries& series, const kube::ObjectKey& app,
                     const base::Json& status);

// `percent` is `monitoring.availabilityTarget`, and may be empty.
void measureAvailabilityTarget(runtime::ObjectSeries& series, const kube::ObjectKey& app,
                               const std::string& percent);

void forgetAppGauges(runtime::ObjectSeries& series, const kube::ObjectKey& app);

}  // namespace reconcile
