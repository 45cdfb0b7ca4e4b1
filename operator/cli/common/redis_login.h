// Shell code that prepares `redis-cli "$@"` in a Redis container, without a password in argv.
#pragma once

namespace cli {

inline constexpr const char* kAsRedisApplication =
    R"sh(export REDISCLI_AUTH="$(cat /bindings/cache/password 2>/dev/null || echo "$REDISCLI_AUTH")"; )sh";

// Sets that were created without an administrator allow the application every command.
inline constexpr const char* kAsRedisAdmin =
    R"(if [ -n "$ADMIN_PASSWORD" ]; then export REDISCLI_AUTH="$ADMIN_PASSWORD"; )"
    R"(set -- --user admin "$@"; fi; )";

}  // namespace cli
