// The HAProxy rules for retries: the budget that limits their share of requests, and the backoff.
//
// HAProxy's own retries are immediate and run no rules, so they cannot wait. For a backoff, HAProxy
// therefore proxies each request to itself. This extra step is the "hop" (attempt.cfg):
//   client -> frontend `public` -> backend `retry` -> frontend `attempt` -> a backend with pods
// When the backend `retry` repeats a request, `attempt` sees a new request with a known ID. It
// delays that request, and avoids the pod that failed it last. Pods that refuse connections are
// skipped without a delay.
// - The backoff is base * 2^n, up to a maximum. A retry waits a random 50 to 100 % of it ("equal
//   jitter", M. Brooker, "Exponential Backoff And Jitter", AWS Architecture Blog, 2015). The wait
//   has a minimum and a maximum, because the client waits meanwhile.
// - HAProxy's own errors (no pod, timeout, too many concurrent requests) must not be retried.
//   `attempt` therefore turns a 503, for example, into 593, and `retry` turns it back.
// - Retries share the request's timeout. There is no retry if the wait would exceed that timeout.
// - An HAProxy process that is stopping bypasses the hop, because the hop's sockets close first.
// - Each client connection has its own connection across the hop, so connections to pods are reused
//   as they are without the hop.
#pragma once

#include <cstdint>
#include <string>

#include "api/traffic.h"

namespace plan {

inline constexpr const char* kRetryScriptFile = "/etc/scalableapp/retry.lua";

bool waitsToRetry(const api::Resilience& resilience);

// Returns the lines that retries need in HAProxy's `global` section.
std::string retryVariables(const api::Resilience& resilience);
std::string budgetRules(const api::Retry& retry);

// Returns the backend and frontend through which HAProxy proxies to itself for retries.
// `requestSeconds` is the timeout of a request, and of its wait for a pod. `routes` has the rules
// that choose among the backends with pods.
std::string retryHop(const api::Retry& retry, int64_t requestSeconds, const std::string& routes);
// Returns the rules that send requests from the frontend `public` to the sections of retryHop().
std::string hopRules();
// These return rules for a backend with pods. waitRules() delays a retry, and goes before the rules
// that admit or reject it. otherPodRule() avoids the pod that failed, and goes after them.
std::string waitRules(const api::Retry& retry, const std::string& backend);
std::string otherPodRule();

// Returns the backoff script, in Lua 5.3 for HAProxy 2.6 and later. Without Lua, retries do not
// wait.
std::string retryScript();

}  // namespace plan
