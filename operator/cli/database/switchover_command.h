// `kubectl scalableapp switchover NAME [--to POD]`: makes another database member the primary, and
// waits for the result. The request is an annotation on the primary's pod, which the operator
// handles and removes.
#pragma once

#include <string>

#include "api/status/app.h"
#include "base/result.h"
#include "cli/common/command.h"

namespace cli {

struct SwitchoverFlags {
    std::string name;
    std::string to;
    int64_t timeoutSeconds = 3600;  // long, because a large database first writes a checkpoint
    int64_t cluster = 0;
};

struct SwitchoverRequest {
    std::string primary;  // the pod that is the primary now
    std::string to;       // the pod that takes over, or "any" to let Patroni choose
};

// Chooses the pods for a switchover. Fails if there is no primary, or no member that can take over.
base::Result<SwitchoverRequest> switchoverRequest(const base::Json& app,
                                                  const api::AppStatus& status,
                                                  const std::string& to, int64_t cluster = 0);

int switchoverCommand(const Globals& globals, const SwitchoverFlags& flags);

// Returns the message of a switchover that began after `before` and failed. Empty if there is none.
std::string switchoverFailure(const api::AppStatus& before, const api::AppStatus& now);

}  // namespace cli
