// `kubectl scalableapp rotate NAME`: changes the application's passwords without a failed request.
// The plugin does this because the operator may not change Secrets.
#pragma once

#include <cstdint>
#include <string>

#include "cli/common/command.h"
#include "cli/regions/pair.h"

namespace cli {

struct RotateFlags {
    std::string name;
    std::string tier;  // if empty, the database, the cache and the queue are all rotated
    int64_t timeoutSeconds = 900;
    regions::RegionFlags peer = {};  // the other region; only its context and namespace are used
};

// Blocks until the old passwords are refused. Returns the exit code.
int rotateCommand(const Globals& globals, const RotateFlags& flags);

}  // namespace cli
