// The gauges of an application that belong to no tier: its conditions, warnings and outages, and
// the settings that the Helm chart's Prometheus rules need. Thread-safe.
#pragma once

#include "api/scalable_app.h"
#include "runtime/object_series.h"

namespace reconcile {

void defineAppGauges(runtime::ObjectSeries& series);

void measureStatus(runtime::ObjectSeries& series, const kube::ObjectKey& key,
                   const api::AppStatus& status);

// Updates only the gauges that show whether the application's tiers are serving.
void measureOutage(runtime::ObjectSeries& series, const kube::ObjectKey& key,
                   const api::AppStatus& status);

void measureSpec(runtime::ObjectSeries& series, const kube::ObjectKey& key,
                 const api::ScalableApp& app);

void forgetAppGauges(runtime::ObjectSeries& series, const kube::ObjectKey& key);

}  // namespace reconcile
