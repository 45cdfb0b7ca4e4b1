// `kubectl scalableapp restart NAME`: replaces the web and worker pods, a quarter at a time,
// without changing the release. With `--tier database|cache|queue`, the operator replaces that
// tier's servers one at a time, using its current pod template.
#pragma once

#include <string>
#include <vector>

#include "cli/common/command.h"

namespace cli {

struct RestartFlags {
    std::string name;
    std::string tier;  // defaults to the web pods and the workers
    bool pending = false;
    bool allNamespaces = false;
    bool dryRun = false;
    int timeoutSeconds = 3600;  // the timeout for each tier
};

base::Json restartPatch(const std::string& tier);

// Requests a restart of the tier, and returns the names of its Deployments or StatefulSets.
base::Result<std::vector<std::string>> restartWorkloads(kube::Client& client,
                                                        const kube::ObjectKey& app,
                                                        const std::string& tier);

// Requests the restart and returns the exit code, without waiting for the new pods.
int restartCommand(const Globals& globals, const RestartFlags& flags);

}  // namespace cli
