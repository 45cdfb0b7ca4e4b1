// The HAProxy rules that send a share of the visitors to the canary and count how both sides fare.
//
// The configuration is the same with and without a running test. The share arrives as a file
// (canary_share.h), so no balancer restarts for a release. Thread safety: pure functions.
#pragma once

#include <cstdint>
#include <string>

#include "api/traffic.h"

namespace plan {

inline constexpr const char* kCanaryBackend = "canary";
inline constexpr const char* kCanaryShareFile = "/etc/scalableapp/canary";
inline constexpr const char* kCanaryScriptFile = "/etc/scalableapp/canary.lua";

inline constexpr const char* kStaticFileEndings =
    ".js .mjs .css .map .wasm .woff .woff2 .ttf .otf .png .jpg .jpeg .gif .svg .webp .avif .ico";

// For `global`.
std::string canaryVariables(const api::Resilience& resilience);

// For the public frontend, after the circuit breaker's rules and before those of the retry budget.
std::string canaryVisitorRules(const api::Resilience& resilience, const std::string& healthPath);
// After the rules of the retry budget.
std::string canaryBudgetRules();
// The public frontend's first route, and the hop that it leads to. `routes` choose among the
// backends with pods.
std::string canaryFileRoute(const api::Resilience& resilience);
std::string canaryFileHop(int64_t requestSeconds, const std::string& routes);
// For the frontend behind the retry hop, which does not see the variables of the public one.
std::string canaryAttemptRules();
// The first of the routes to backends with pods.
std::string canaryRoute();

// For the canary's backend.
std::string canaryResponseRules();
// For the admin frontend: GET /release.
std::string canaryReportRules();

std::string canaryScript();

}  // namespace plan
