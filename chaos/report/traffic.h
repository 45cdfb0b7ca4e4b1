// What a report says about the run's own requests. Thread safety: pure functions.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "base/json_fwd.h"
#include "chaos/model/status.h"

namespace chaos::report {

// A labelled line for each journey and each step, and for the connections through a relay.
// `document`: of report::document.
std::vector<std::pair<std::string, std::string>> trafficLines(const base::Json& document);

// The fault's warning if the load may never have met it; otherwise empty. `object`: the ChaosRun.
std::string unreachedWarning(const base::Json& object);

}  // namespace chaos::report
