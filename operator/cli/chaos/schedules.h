// `kubectl scalableapp chaos report --schedule`. Thread safety: none.
#pragma once

#include <string>

#include "cli/chaos/chaos_run.h"

namespace cli {

// `format`: text, json, yaml, html, or junit for the runs of the current experiment. Returns the exit
// code.
int reportSchedule(const ChaosCluster& cluster, const std::string& name, const std::string& format);

}  // namespace cli
