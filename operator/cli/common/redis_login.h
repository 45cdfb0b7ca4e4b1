// Shell code that sets up the login for `redis-cli "$@"`, without a password in the arguments.
#pragma once

namespace cli {

inline constexpr const char* kAsRedisApplication =
    R"sh(export REDISCLI_AUTH="$(cat /bindings/cache/password 2>/dev/null || echo "$REDISCLI_AUTH")"; )sh";

// Logs in as the administrator, if there is one. A Redis set that was created without an
// administrator allows the application's user every command.
inline constexpr const char* kAsRedisAdmin =
    R"(if [ -n "$ADMIN_PASSWORD" ]; then export REDISCLI_AUTH="$ADMIN_PASSWORD"; )"
    R"(set -- --user admin "$@"; fi; )";

}  // namespace cli
