// Formats the results of a LoadRamp or a QueueBurst as labelled lines, for every report format.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "base/json_fwd.h"

namespace chaos::report {

// Returns the lines for a result of report::document(), or none for other faults.
std::vector<std::pair<std::string, std::string>> throughputLines(const base::Json& document);

}  // namespace chaos::report
