// `kubectl scalableapp chaos report --schedule`: prints the history of a ChaosSchedule.
#pragma once

#include <string>

#include "cli/chaos/chaos_run.h"

namespace cli {

// Returns the exit code. `format` is text, json, yaml, html or junit. The JUnit report covers only
// the runs of the schedule's current experiment.
int reportSchedule(const ChaosCluster& cluster, const std::string& name, const std::string& format);

}  // namespace cli
