// Builds the pod of `kubectl scalableapp run`, which is a job's pod with the tier `run`. It has the
// application's label, so the servers' NetworkPolicies admit it. No Service selects its tier, and
// it has no controller, so the operator neither counts nor deletes it.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "api/scalable_app.h"
#include "base/json.h"
#include "base/result.h"

namespace cli {

inline constexpr const char* kIdleShell = "/bin/sh";

// Parses the NAME=VALUE arguments of --env.
base::Result<std::vector<api::EnvVar>> variablesOfRun(const std::vector<std::string>& assignments);

// Returns a pod that only waits, for the command to be run with exec. Unlike attach and logs, exec
// loses no early output and keeps stdout and stderr apart. `direct` bypasses the pooler.
base::Result<base::Json> idlePod(const api::ScalableApp& app, int64_t timeoutSeconds,
                                 bool direct = false);

// Returns a pod that runs the command itself, for images without a shell. Stdin allows one attach.
base::Result<base::Json> commandPod(const api::ScalableApp& app, int64_t timeoutSeconds,
                                    const std::vector<std::string>& command, bool terminal,
                                    bool direct = false);

}  // namespace cli
