#include "plan/loadbalancer/versions.h"

#include <string_view>

#include "plan/common/annotations.h"
#include "plan/common/children.h"
#include "plan/common/names.h"
#include "plan/common/polls.h"
#include "plan/common/rollout.h"
#include "plan/common/tested_series.h"
#include "plan/loadbalancer/haproxy/config.h"
#include "plan/loadbalancer/load_balancer.h"
#include "plan/stateful/kept_template.h"

namespace plan {
namespace {

constexpr const char* kBalancerVersionPoll = "loadBalancer/version";

// Lines of a released configuration that turn on a feature with a bug in the versions [from, fixed).
struct HaproxyBug {
    std::string_view lines;
    Version from;
    Version fixed;
    const char* harm;
};

const std::vector<HaproxyBug>& haproxyBugs() {
    constexpr std::string_view kReuse = ".if version_atleast(3.0)\n    http-reuse always\n";
    constexpr const char* kLostPosts =
        "a POST gets no response if its web pod closes an idle connection at that moment";
    static const std::vector<HaproxyBug> kBugs{
        {".if version_atleast(3.4)\n    option use-small-buffers queue l7-retries\n",
         {3, 4, 0},
         {3, 4, 5},
         "every WebSocket gets 502, and requests on kept connections are cut off"},
        {kReuse, {3, 0}, {3, 2}, kLostPosts},
        {kReuse, {3, 2, 0}, {3, 2, 20}, kLostPosts},
        {kReuse, {3, 3}, {3, 4}, kLostPosts}};
    return kBugs;
}

// A tag such as 3.4 does not tell the patch release, so only a whole series can be blamed for it.
bool affects(const HaproxyBug& bug, const Version& version) {
    return version.size() >= bug.fixed.size() && bug.from <= version && version < bug.fixed;
}

std::string buildVersionIn(const PodAnswer& answer) {
    constexpr std::string_view kSeries = "haproxy_process_build_info{version=\"";
    const size_t at = answer.body.find(kSeries);
    if (at == std::string::npos) {
        return "";
    }
    const size_t start = at + kSeries.size();
    return answer.body.substr(start, answer.body.find('"', start) - start);
}

std::optional<Warning> lostRequestsWarning(const api::ScalableApp& app, const base::Json& pod,
                                           const Version& version) {
    const auto config = annotationOf(pod, kBalancerConfigAnnotation);
    for (const auto& bug : haproxyBugs()) {
        if (affects(bug, version) && config.contains(bug.lines)) {
            const auto patch = version.size() > 2 ? "." + std::to_string(version[2]) : "";
            return Warning{.reason = "BalancerLosesRequests",
                           .message = "with HAProxy " + seriesText(version) + patch +
                                      " and the configuration of an earlier operator, " + bug.harm +
                                      ": " + restartAdvice(app, kBalancerTier)};
        }
    }
    return std::nullopt;
}

}  // namespace

std::vector<PodRequest> balancerVersionPolls(const Observed& observed) {
    return pollEach(readyPodsOf(childrenOf(observed, kBalancerTier)),
                    {.id = kBalancerVersionPoll,
                     .port = kBalancerAdminPort,
                     .path = "/metrics?scope=global",
                     .within = std::chrono::seconds(1),
                     .every = std::chrono::minutes(1),
                     .digest = buildVersionIn,
                     .reusable = true});
}

void reportBalancerVersions(const api::ScalableApp& app, const Observed& observed, TierState& out) {
    const auto answers = answersTo(observed, kBalancerVersionPoll);
    std::optional<Warning> lostRequests;
    std::optional<Warning> untested;
    for (const auto* pod : readyPodsOf(childrenOf(observed, kBalancerTier))) {
        const auto answer = answers.find(base::textAt(*pod, "/metadata/name"));
        const auto version = proxyVersion(
            *pod, "haproxy", answer == answers.end() ? "" : buildVersionIn(*answer->second));
        if (!lostRequests) {
            lostRequests = lostRequestsWarning(app, *pod, version);
        }
        if (!untested) {
            untested = untestedSeriesWarning(kBalancerTier, "HAProxy", version, kHaproxySeries);
        }
    }
    for (const auto& warning : {lostRequests, untested}) {
        if (warning) {
            out.warnings.push_back(*warning);
        }
    }
}

}  // namespace plan
