// The circuit breaker as HAProxy rules, and the responses that HAProxy sends in place of a pod.
//
// The state is in HAProxy's process variables. The breaker is closed if the time `open_until` is 0,
// open until that time, and half-open after it. A half-open breaker admits a round of trial
// requests until `round_until`. `probes` counts those requests, and `good` the successful ones.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "api/traffic.h"

namespace plan {

// Marks a response as HAProxy's own, so that staticResponseRules() can replace its status code.
inline constexpr const char* kDegradedHeader = "x-scalableapp-degraded";

// Returns the pods' health check path without its query. Returns "" if the path is `/`, because
// health checks then cannot be told from visitors by their path.
std::string distinctHealthPath(const std::string& healthPath);

// Quotes and escapes `text`, so that it is one argument of an HAProxy configuration line.
std::string asArgument(const std::string& text);

// Returns the headers of a response that HAProxy generates. They forbid caching, whatever the
// status is, and include Retry-After unless `retryAfterSeconds` is 0.
std::string ownHeaders(int64_t retryAfterSeconds);

// Returns the HAProxy action that answers with 503. With a user's static response (`answer`), the
// action reuses the 503 page of the section `defaults`, so that a long body appears only once in
// the configuration. Without one, it sends an empty 503 with Retry-After `retryAfterSeconds`.
std::string degradedAnswer(const std::optional<api::StaticResponse>& answer,
                           int64_t retryAfterSeconds);

// Returns the lines for `defaults` that send the static response when no pod exists or responds.
std::string ownErrors(const api::StaticResponse& answer);
// Returns the rules that count static responses and replace their 5xx status with the configured
// one. Rules that come before these, such as the canary's, still see the 5xx.
std::string staticResponseRules(const api::StaticResponse& answer);

std::string breakerVariables();
std::string breakerRules(const api::CircuitBreaker& breaker,
                         const std::optional<api::StaticResponse>& answer, int64_t requestSeconds);
// Returns the rule for GET /circuit, which reports the Prometheus metric scalableapp_circuit_state:
// 0 (closed), 1 (half-open) or 2 (open).
std::string breakerMetric();

}  // namespace plan
