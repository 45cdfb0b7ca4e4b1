// Builds the pod of `kubectl scalableapp run`. It is like the pod of one of the application's Jobs,
// but has the tier label `run`, which no Service selects. It carries the application's name label,
// so the NetworkPolicies admit it. It has no controller, and the operator does not delete it.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "api/scalable_app.h"
#include "base/json.h"
#include "base/result.h"

namespace cli {

inline constexpr const char* kIdleShell = "/bin/sh";

base::Result<std::vector<api::EnvVar>> variablesOfRun(const std::vector<std::string>& assignments);

// Returns a pod that only waits, so that the command can be run in it with exec. Unlike attach and
// logs, exec loses no early output and keeps stdout and stderr apart. With `direct`, the pod
// connects to PostgreSQL without the connection pooler.
base::Result<base::Json> idlePod(const api::ScalableApp& app, int64_t timeoutSeconds,
                                 bool direct = false);

// Returns a pod that runs the command itself, for images without a shell. Its stdin closes after
// the first attach.
base::Result<base::Json> commandPod(const api::ScalableApp& app, int64_t timeoutSeconds,
                                    const std::vector<std::string>& command, bool terminal,
                                    bool direct = false);

}  // namespace cli
