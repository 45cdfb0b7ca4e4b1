// What a report says about the run's own requests. Thread safety: pure functions.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "base/json_fwd.h"

namespace chaos::report {

// A labelled line for each journey and each step, and for the connections through a relay.
// `document`: of report::document.
std::vector<std::pair<std::string, std::string>> trafficLines(const base::Json& document);

// For a fault of a data tier that changed neither errors nor latency; otherwise empty.
std::string unusedTierWarning(const base::Json& run);

}  // namespace chaos::report
