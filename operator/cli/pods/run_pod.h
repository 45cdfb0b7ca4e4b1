// The pod of `kubectl scalableapp run`: that of a job, under the tier `run`.
//
//   auto pod = cli::idlePod(app, 3600);                        // the command is exec'ed into it
//   auto pod = cli::commandPod(app, 3600, {"bin/report"}, false);   // an image without a shell
//
// It has the application's label, which the servers' NetworkPolicies admit. No Service selects its
// tier, and it has no controller, so the operator neither counts nor deletes it. Thread safety: pure
// functions.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "api/scalable_app.h"
#include "base/json.h"
#include "base/result.h"

namespace cli {

inline constexpr const char* kIdleShell = "/bin/sh";

// Of the values of --env.
base::Result<std::vector<api::EnvVar>> variablesOfRun(const std::vector<std::string>& assignments);

// Its container only waits. An exec loses no early output and keeps stdout and stderr apart, which
// neither attach nor logs can do. `direct`: it bypasses the pooler.
base::Result<base::Json> idlePod(const api::ScalableApp& app, int64_t timeoutSeconds,
                                 bool direct = false);

// Its container runs the command, with standard input open for one attach.
base::Result<base::Json> commandPod(const api::ScalableApp& app, int64_t timeoutSeconds,
                                    const std::vector<std::string>& command, bool terminal,
                                    bool direct = false);

}  // namespace cli
