// The parts of a report about the run's own requests.
#pragma once

#include "chaos/report/report.h"

namespace chaos::report {

// Returns a line for each journey, each step and the relayed connections.
LabelledLines trafficLines(const run::Status& status);

}  // namespace chaos::report
