// `kubectl scalableapp psql NAME` and `redis-cli NAME`: the server's own client, run in its pod and
// connected to the primary. Passwords come from the pod's environment and never leave it.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "cli/common/target.h"

namespace cli {

struct ClientFlags {
    std::string name;
    Words words;
    bool asApp = false;            // psql logs in as the application, not as the superuser
    int64_t cluster = 0;           // psql connects to this cluster of a sharded database
    std::optional<int64_t> shard;  // psql connects to this shard
    bool admin = false;            // redis-cli logs in as the administrator
    std::string set;  // the Redis to use: "cache" or "sessions"; defaults to the first that exists
    int timeoutSeconds = kDefaultWaitSeconds;
};

// Both commands return the client's exit code.
int psqlCommand(const Globals& globals, const ClientFlags& flags);
int redisCliCommand(const Globals& globals, const ClientFlags& flags);

}  // namespace cli
