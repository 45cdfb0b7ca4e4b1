// What a request and its answer may be on their way through the proxies, and how long a connection
// waits for its next request: whatever an outer hop takes, the inner ones take. docs/web.md has the
// table.
//
//   config += "tune.bufsize " + std::to_string(plan::kHeaderRoom);
//   plan::idleSeconds(app);   // 75
//
// Thread safety: constants and pure functions.
#pragma once

#include <cstdint>

#include "api/scalable_app.h"

namespace plan {

// Of a request's header, and of an answer's. Frameworks and sign-on systems fill 20 kB of cookies;
// clouds' load balancers take 32 kB of an answer's header.
inline constexpr int64_t kHeaderBytes = 32 << 10;
// What a proxy holds of it: each adds a few lines of its own, and so did those before it.
inline constexpr int64_t kHeaderRoom = kHeaderBytes + (8 << 10);
inline constexpr int64_t kIdleSeconds = 75;

// Longer than whoever stands in front keeps a connection, or that one sends a request just when it
// is closed: 60 s at most load balancers and ingress controllers, 600 s at Google's, which come by
// an Ingress or a Gateway. Visitors that come directly would take up all connections in that time.
int64_t idleSeconds(const api::ScalableApp& app);

}  // namespace plan
