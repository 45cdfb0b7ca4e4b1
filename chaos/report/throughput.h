// The results of a LoadRamp or a QueueBurst as labelled lines, for every report format.
// Thread safety: pure functions.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "base/json_fwd.h"

namespace chaos::report {

// Empty for other faults. `document`: of report::document.
std::vector<std::pair<std::string, std::string>> throughputLines(const base::Json& document);

}  // namespace chaos::report
