// `kubectl scalableapp release list` and `release rollback`.
#pragma once

#include <cstdint>
#include <string>

#include "base/json_fwd.h"
#include "cli/common/command.h"
#include "cli/everyday/rollout.h"

namespace cli {

struct HistoryFlags {
    std::string name;
    int64_t to = 0;
    bool dryRun = false;
    bool force = false;
    int timeoutSeconds = kDefaultRolloutSeconds;
};

// Formats `status.web.releases` as a table.
std::string releasesTable(const base::Json& app);

int releaseListCommand(const Globals& globals, const HistoryFlags& flags);
int releaseRollbackCommand(const Globals& globals, const HistoryFlags& flags);

}  // namespace cli
