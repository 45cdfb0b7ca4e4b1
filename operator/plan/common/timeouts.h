// Derives the proxies' timeouts from the spec. Each proxy waits at least as long as the proxy
// behind it, and a terminating proxy has time to finish its requests.
#pragma once

#include <cstdint>

#include "api/scalable_app.h"

namespace plan {

// Returns the time limit for a web pod's response. It also limits a request's wait for a free pod.
int64_t podSeconds(const api::Resilience& resilience);

// Returns the longest time until the load balancer sends a response, which may be an error.
int64_t answerSeconds(const api::Resilience& resilience);

// Returns how long an edge waits for a response. With a load balancer, it is at least
// answerSeconds().
int64_t originSeconds(const api::ScalableApp& app);

// Returns how long a terminating proxy may take to finish its open requests. `longest` is the
// timeout of the slowest request.
int64_t shutdownSeconds(int64_t longest);

// Returns the `terminationGracePeriodSeconds` of a proxy's pod.
int64_t proxyGraceSeconds(const api::ScalableApp& app, int64_t longest);

}  // namespace plan
