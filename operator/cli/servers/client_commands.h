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
    Words words;                   // for the client
    bool asApp = false;            // psql: log in as the application, not as the superuser
    int64_t cluster = 0;           // psql: of a sharded database
    std::optional<int64_t> shard;  // psql: this shard, on its cluster
    bool admin = false;            // redis-cli: log in as the administrator, not as the application
    std::string set;               // redis-cli: "cache" or "sessions"; empty: the first that exists
    int timeoutSeconds = kDefaultWaitSeconds;
};

// Both return the client's exit code.
int psqlCommand(const Globals& globals, const ClientFlags& flags);
int redisCliCommand(const Globals& globals, const ClientFlags& flags);

}  // namespace cli
