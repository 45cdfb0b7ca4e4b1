// Formats the results of a LoadRamp or a QueueBurst as labelled lines, for every report format.
#pragma once

#include "chaos/report/report.h"

namespace chaos::report {

// Returns no lines for other faults.
LabelledLines throughputLines(const run::Status& status);

}  // namespace chaos::report
