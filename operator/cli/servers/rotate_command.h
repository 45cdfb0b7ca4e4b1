// `kubectl scalableapp rotate NAME`: new passwords for the application's logins, without a failed
// request. It is a verb because the operator may not change Secrets.
#pragma once

#include <cstdint>
#include <string>

#include "cli/common/command.h"
#include "cli/regions/pair.h"

namespace cli {

struct RotateFlags {
    std::string name;
    std::string tier;  // empty: database, cache and queue
    int64_t timeoutSeconds = 900;
    regions::RegionFlags peer = {};  // only the context and the namespace
};

// Blocks until the old passwords are refused. Returns the exit code.
int rotateCommand(const Globals& globals, const RotateFlags& flags);

}  // namespace cli
