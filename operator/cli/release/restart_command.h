// `kubectl scalableapp restart NAME`: new pods of the same release, for the web tier and the
// workers, a quarter at a time as in every rollout. With `--tier database|cache|queue` the operator
// replaces that tier's servers one at a time, with its current pod template.
#pragma once

#include <string>
#include <vector>

#include "cli/common/command.h"

namespace cli {

struct RestartFlags {
    std::string name;
    std::string tier;  // empty: web and workers
    bool pending = false;
    bool allNamespaces = false;
    bool dryRun = false;
    int timeoutSeconds = 3600;  // for each tier
};

// A merge patch for a workload of that tier.
base::Json restartPatch(const std::string& tier);

// Returns the names of the Deployments or StatefulSets.
base::Result<std::vector<std::string>> restartWorkloads(kube::Client& client,
                                                        const kube::ObjectKey& app,
                                                        const std::string& tier);

// Answers the exit code. It does not wait until the pods are there.
int restartCommand(const Globals& globals, const RestartFlags& flags);

}  // namespace cli
