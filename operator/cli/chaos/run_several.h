// `kubectl scalableapp chaos run` with a file of several experiments.
//
//   if (checkExperiments(dryRunClient, experiments)) { return runInOrder(cluster, experiments, "text"); }
//
// Each experiment names its namespace. Thread safety: none. Blocking: until the last run ends.
#pragma once

#include <string>
#include <vector>

#include "base/json.h"
#include "cli/chaos/chaos_run.h"

namespace cli {

// Whether the API server would accept all of them, so that no file is run in part for a typo.
base::Status checkExperiments(kube::Client& dryRun, const std::vector<base::Json>& experiments);

// Prints progress on standard error, and then the scorecard. The exit code is 0 if every run was
// Resilient.
int runInOrder(const ChaosCluster& cluster, const std::vector<base::Json>& experiments,
               const std::string& output);

}  // namespace cli
