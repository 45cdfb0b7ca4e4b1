// How full a load balancer or an edge is, as it reports on its admin port.
//
//   auto polls = plan::proxyUsagePolls(pods, "cdn", 8405);
//   plan::warnOfFullProxies(observed, {.tier = "cdn", ...}, state);
//
// Thread safety: pure functions.
#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "plan/common/memory_limit.h"
#include "plan/tier.h"

namespace plan {

inline constexpr const char* kProxyUsagePath = "/usage";
inline constexpr const char* kBalancerNearlyFull = "BalancerNearlyFull";
inline constexpr const char* kEdgeNearlyFull = "EdgeNearlyFull";

// A site that gets no further request for so long no longer counts as hanging.
inline constexpr std::chrono::milliseconds kHungRequestsKept = std::chrono::minutes(10);

// A request that has hung and failed weighs so much, and one that its client only left weighs 1.
inline constexpr int64_t kWeightOfHungFailure = 5;

// The requests that have waited in vain since one load balancer last got an answer. The times are
// ages, so that the clocks of the nodes need not agree.
struct HungRequests {
    int64_t weight = 0;
    std::chrono::milliseconds sinceFirstArrival{};
    std::chrono::milliseconds sinceLastArrival{};
    std::chrono::milliseconds sinceLastEnd{};
};

// A visitor has waited in vain since the last answer, and so have the load balancer's own requests
// for the home page.
struct HungHomePage {
    int64_t checks = 0;  // the last of which may have only just been sent
    std::chrono::milliseconds sinceVisitor{};
    std::chrono::milliseconds sinceLastCheck{};
};

// A request is one of the first three, unless its client left early.
struct RequestOutcomes {
    int64_t answered = 0;
    int64_t failed = 0;
    int64_t probes = 0;
    int64_t leftLate = 0;  // of the abandoned ones: while the web pods were not overloaded
    int64_t bucketAnswered = 0;
    int64_t bucketFailed = 0;
    std::chrono::milliseconds sinceAnswer{};  // of a web pod
    std::optional<HungRequests> hung = {};
    std::optional<HungHomePage> hungHome = {};
    std::chrono::milliseconds sinceHomeServed{};  // to such a check, with 2xx
};

struct ProxyUsage {
    int64_t connections = 0;
    int64_t maxConnections = 0;
    int64_t maxStreams = 0;
    int64_t maxRequests = 0;
    bool nearlyFull = false;  // at any of the three limits
    // Only load balancers report these counts, which start with the process.
    int64_t refused = 0;    // requests beyond `maxRequests`
    int64_t abandoned = 0;  // by visitors after a long wait
    int64_t shed = 0;       // responses with 503 or 504 while the web pods were overloaded
    int64_t timed = 0;      // compared with `monitoring.slowMilliseconds`
    int64_t slow = 0;       // of the timed ones
    int64_t replaced = 0;   // by a static response with a status below 500
    std::optional<RequestOutcomes> outcomes = {};
    bool interrupted = false;  // it sends the maintenance page for `web.rollout: Recreate`
    std::string version = {};  // of an edge's nginx
};

// Empty: the text is not such a report.
std::optional<ProxyUsage> proxyUsageIn(const std::string& body);

std::vector<PodRequest> proxyUsagePolls(const std::vector<const base::Json*>& pods,
                                        const std::string& tier, int64_t port);

std::map<std::string, ProxyUsage> proxyUsageByPod(const Observed& observed,
                                                  const std::string& tier);

struct FullProxyWords {
    const char* tier;
    const char* reason;
    const char* replicasField;
};

// Warns if a pod is nearly full, or if its count `refused` has grown lately.
void warnOfFullProxies(const Observed& observed, const FullProxyWords& words, TierState& out);

// For a StatusMetric: 1 while the status has that warning, otherwise no series.
std::map<std::string, double> fullProxySeries(const base::Json& status, const char* reason);

}  // namespace plan
