// Formats the part of a report that describes the requests that a run sent.
#pragma once

#include "chaos/report/report.h"

namespace chaos::report {

// Returns lines with the failures of each journey (a scripted visit) and of its steps, and with the
// number of connections and requests that the fault disturbed.
LabelledLines trafficLines(const run::Status& status);

}  // namespace chaos::report
