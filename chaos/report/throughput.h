// Formats the results of a LoadRamp or a QueueBurst as labelled lines, for every report format.
#pragma once

#include "chaos/report/report.h"

namespace chaos::report {

// Returns no lines unless the run's fault is a LoadRamp or a QueueBurst.
LabelledLines throughputLines(const run::Status& status);

}  // namespace chaos::report
