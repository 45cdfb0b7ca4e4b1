// The header sizes and idle timeouts of the proxies. Each inner proxy accepts whatever an outer one
// accepts. docs/web.md has the table.
#pragma once

#include <cstdint>

#include "api/scalable_app.h"

namespace plan {

// The largest header of a request or a response. Frameworks and sign-on systems can set 20 kB of
// cookies, and cloud load balancers accept response headers of 32 kB.
inline constexpr int64_t kHeaderBytes = 32 << 10;
// The header buffer of a proxy. It has spare room, because every proxy on the way adds a few lines.
inline constexpr int64_t kHeaderRoom = kHeaderBytes + (8 << 10);
inline constexpr int64_t kIdleSeconds = 75;

// Returns the idle timeout of client connections. It is longer than that of any proxy in front,
// which could otherwise send a request on a closing connection. Most load balancers and ingress
// controllers use 60 s, and Google's use 600 s. Only an Ingress or a Gateway gets the long timeout,
// because direct visitors would use up all connections in that time.
int64_t idleSeconds(const api::ScalableApp& app);

}  // namespace plan
