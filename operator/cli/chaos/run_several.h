// `kubectl scalableapp chaos run` for a file with several experiments, each naming its namespace.
#pragma once

#include <string>
#include <vector>

#include "base/json.h"
#include "cli/chaos/chaos_run.h"

namespace cli {

// Validates all experiments with a dry run, so that a typo is found before the first one starts.
base::Status checkExperiments(kube::Client& dryRun, const std::vector<base::Json>& experiments);

// Runs the experiments in order, with progress on stderr, and then prints the scorecard. Returns
// exit code 0 if every run was Resilient.
int runInOrder(const ChaosCluster& cluster, const std::vector<base::Json>& experiments,
               const std::string& output);

}  // namespace cli
