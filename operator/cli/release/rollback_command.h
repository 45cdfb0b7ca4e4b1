// `kubectl scalableapp rollback NAME [--to REVISION]`: an earlier release runs again.
//
//   auto earlier = cli::earlierRelease(app, replicaSets, 0);   // 0: the last one that served
//   app.merge(earlier->patch);                                 // of `web.image`, `command` and `args`
//
// What ran is read from the ReplicaSets that the cluster keeps, three beside the present one. The
// spec is changed, as nothing else lasts: a Deployment that is set back follows the spec again.
// Thread safety: a pure function, but for the command.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "base/json.h"
#include "base/result.h"
#include "cli/common/command.h"
#include "cli/everyday/rollout.h"
#include "plan/release/release_record.h"

namespace cli {

struct RollbackFlags {
    std::string name;
    int64_t revision = 0;
    int timeoutSeconds = kDefaultRolloutSeconds;
};

struct EarlierRelease {
    int64_t revision = 0;
    std::string image;
    base::Json patch;
    bool hasAvailablePods = false;
};

// Error: there is none, or not that one; it lists those that there are. `record` tells releases of
// the same image apart.
base::Result<EarlierRelease> earlierRelease(const base::Json& app,
                                            const std::vector<base::Json>& replicaSets,
                                            int64_t revision,
                                            const std::vector<plan::RecordedRelease>& record = {});

int rollbackCommand(const Globals& globals, const RollbackFlags& flags);

}  // namespace cli
