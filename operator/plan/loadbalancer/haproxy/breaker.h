// The circuit breaker as HAProxy rules, and the answers given in a pod's place.
//
//   config += plan::breakerVariables();                       // into `global`
//   config += plan::breakerRules(breaker, answer, 60);        // into the frontend
//
// State is three variables of the process: open_until (0: closed; later than now: open; else
// half-open), round_until (the end of a round of probes), probes and good (of that round).
// Thread safety: pure functions.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "api/traffic.h"

namespace plan {

// Marks an answer that HAProxy made itself, on the way to its final status.
inline constexpr const char* kDegradedHeader = "x-scalableapp-degraded";

// The path of the pods' health check without its query. Empty if it is `/`, which visitors use too.
std::string distinctHealthPath(const std::string& healthPath);

// As one argument of a configuration line, whatever is in it.
std::string asArgument(const std::string& text);

// Headers of an answer that HAProxy makes itself: nobody between it and the visitor may keep it,
// whatever its status says of that. ` hdr Retry-After 5` too; 0: without it.
std::string ownHeaders(int64_t retryAfterSeconds);

// "return status 503 ...": what `defaults` say to 503 where an answer is configured (it may be
// long, and stands nowhere else), or a bare one with this Retry-After.
std::string degradedAnswer(const std::optional<api::StaticResponse>& answer,
                           int64_t retryAfterSeconds);

// For `defaults`: HAProxy's own responses when there is no pod, or none that answers.
std::string ownErrors(const api::StaticResponse& answer);
// Counts those and gives them their status. Earlier rules, such as a canary's, still see a 5xx.
std::string staticResponseRules(const api::StaticResponse& answer);

std::string breakerVariables();
std::string breakerRules(const api::CircuitBreaker& breaker,
                         const std::optional<api::StaticResponse>& answer, int64_t requestSeconds);
// GET /circuit in Prometheus' words: scalableapp_circuit_state 0 (closed), 1 (half-open), 2 (open).
std::string breakerMetric();

}  // namespace plan
