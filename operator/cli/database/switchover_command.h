// `kubectl scalableapp switchover NAME [--to POD]`: another member of the database takes the writes;
// waits until it does.
//
//   auto request = cli::switchoverRequest(app, "");    // which pod hands over, and to whom
//
// The request is an annotation of the primary's pod, which the operator answers and takes away.
// Thread safety: a pure function, but for the command (blocks until it is done or the time is over).
#pragma once

#include <string>

#include "base/json_fwd.h"
#include "base/result.h"
#include "cli/common/command.h"

namespace cli {

struct SwitchoverFlags {
    std::string name;
    std::string to;
    int64_t timeoutSeconds = 3600;  // a large database first writes a checkpoint
    int64_t cluster = 0;
};

struct SwitchoverRequest {
    std::string primary;  // the pod that hands over
    std::string to;       // the pod that takes over; "any": Patroni chooses
};

// Error: there is nobody to hand over, or nobody who could take over.
base::Result<SwitchoverRequest> switchoverRequest(const base::Json& app, const std::string& to);

int switchoverCommand(const Globals& globals, const SwitchoverFlags& flags);

// The message of a switchover that began after `before` and has failed; empty: there is none.
std::string switchoverFailure(const base::Json& before, const base::Json& now);

}  // namespace cli
