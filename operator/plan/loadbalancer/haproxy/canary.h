// The HAProxy rules that send a share of the visitors to the canary, and count the outcomes of both
// releases. The configuration is the same with and without a running test. The share arrives as a
// file (canary_share.h), so no balancer restarts for a release.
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

// Returns lines for the section `global`.
std::string canaryVariables(const api::Resilience& resilience);

// Returns rules for the public frontend, between those of the circuit breaker and the retry budget.
std::string canaryVisitorRules(const api::Resilience& resilience, const std::string& healthPath);
// Returns the rule that refunds a static file's retry tokens. Place it after the budget's rules.
std::string canaryBudgetRules();
// These return the public frontend's first route, for static files, and the internal hop that it
// leads to. `routes` has the rules that choose among the backends with pods.
std::string canaryFileRoute(const api::Resilience& resilience);
std::string canaryFileHop(int64_t requestSeconds, const std::string& routes);
// Returns rules for the retry hop's frontend, which cannot see the public frontend's variables.
std::string canaryAttemptRules();
// Returns the route to the canary. Place it before the other routes to backends with pods.
std::string canaryRoute();

// Returns rules for the canary's backend.
std::string canaryResponseRules();
// Returns the admin frontend's rules for GET /release.
std::string canaryReportRules();

std::string canaryScript();

}  // namespace plan
