// Proxies that reach no server although web pods are ready. Their pods stay ready, to send static and
// stale responses, so only the status can show it. Thread safety: pure functions.
#pragma once

#include <chrono>
#include <string>

#include "plan/tier.h"

namespace plan {

// Longer than DNS and health checks need to find a pod that has become ready.
inline constexpr std::chrono::seconds kNoServersAfter{30};

inline constexpr Remedy kNoServersRemedy{
    "NoServers",
    "check the NetworkPolicies (docs/platforms.md#default-deny) and the chart value clusterDomain; "
    "proxies get a corrected domain with `restart --tier`"};

// For a tier whose proxies have had no server for kNoServersAfter. It sets the cause once a web pod
// has been ready for that long.
void reportNoServers(const Observed& observed, const std::string& detail, TierState& out);

}  // namespace plan
