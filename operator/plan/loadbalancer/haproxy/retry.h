// The HAProxy rules for retries: the budget, and the backoff before a request is sent again.
//
// HAProxy's own retries are immediate and pass no rule. For a backoff, HAProxy therefore proxies to
// itself (the "hop", attempt.cfg): the backend `retry` has one server, a socket of the frontend
// `attempt` in the same process. There, rules see each attempt as a request. A request whose number
// was seen before waits, and avoids the pod that failed it last. Pods that refuse connections are
// skipped at once.
// - The wait is base * 2^n, at most the maximum, with "equal jitter" (M. Brooker, "Exponential
//   Backoff And Jitter", AWS Architecture Blog, 2015): half of that time, plus up to another half
//   at random. Clients wait meanwhile, so the time has a lower and an upper bound.
// - HAProxy's own errors (no pod, timeout, full bulkhead) pass the hop with a special status, so
//   that they are not retried.
// - Retries share the request's timeout. There is no retry if the wait would exceed that timeout.
// - A stopping process bypasses the hop, because the hop's sockets close first.
// - Each client connection has its own connection across the hop, so connections to pods are reused
//   as they are without the hop.
#pragma once

#include <cstdint>
#include <string>

#include "api/traffic.h"

namespace plan {

inline constexpr const char* kRetryScriptFile = "/etc/scalableapp/retry.lua";

bool waitsToRetry(const api::Resilience& resilience);

// Returns lines for the section `global`.
std::string retryVariables(const api::Resilience& resilience);
std::string budgetRules(const api::Retry& retry);

// Returns the sections of the hop. `requestSeconds` is the timeout of a request, and of its wait
// for a pod. `routes` has the rules that choose among the backends with pods.
std::string retryHop(const api::Retry& retry, int64_t requestSeconds, const std::string& routes);
// Returns the rules that send requests from the frontend `public` to the hop.
std::string hopRules();
// These return rules for a backend with pods. waitRules() goes before the backend's decisions about
// the attempt, and otherPodRule() after them.
std::string waitRules(const api::Retry& retry, const std::string& backend);
std::string otherPodRule();

// Returns the backoff script, in Lua 5.3 for HAProxy 2.6 and later. Without Lua, retries do not
// wait.
std::string retryScript();

}  // namespace plan
