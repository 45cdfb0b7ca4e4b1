// The parts of a report about the run's own requests.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "base/json_fwd.h"
#include "chaos/model/status.h"

namespace chaos::report {

// Returns a labelled line for each journey, each step and the relayed connections, from a result of
// report::document().
std::vector<std::pair<std::string, std::string>> trafficLines(const base::Json& document);

// Returns a warning if the load of the ChaosRun `object` may never have reached the fault, or "".
std::string unreachedWarning(const base::Json& object);

}  // namespace chaos::report
