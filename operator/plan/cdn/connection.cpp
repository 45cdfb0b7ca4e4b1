#include "plan/cdn/connection.h"

#include <algorithm>
#include <optional>

#include "api/pod.h"
#include "plan/cdn/groups.h"
#include "plan/cdn/nginx.h"
#include "plan/cdn/state.h"
#include "plan/common/names.h"
#include "plan/common/no_servers.h"
#include "plan/common/polls.h"
#include "plan/common/requeue.h"

namespace plan {
namespace {

constexpr const char* kConnectionPoll = "cdn/connection";

// Returns since when the nginx edges have had no response from their origin, or nullopt if there is
// no such outage. An edge becomes ready only after its first response. So if no edge is ready yet,
// the outage is counted from the start of one of them.
std::optional<base::WallTime> edgesLackOriginSince(const api::ScalableApp& app,
                                                   const Observed& observed) {
    if (std::ranges::none_of(app.cdn.value().origins, &api::CdnOrigin::isWeb)) {
        return std::nullopt;
    }
    if (servingEdges(observed).empty()) {
        const auto starting = startingEdges(observed);
        return starting.empty() ? std::nullopt
                                : api::mainContainerStatus(*starting.front()).runningSince;
    }
    const auto* stale = api::findCondition(app.status.conditions, kStaleCondition);
    base::WallTime since;
    if (stale != nullptr && stale->reason == "OriginDown" &&
        base::parseTime(stale->lastTransitionTime, since)) {
        return since;
    }
    return std::nullopt;
}

}  // namespace

std::vector<PodRequest> edgeConnectionPolls(const api::ScalableApp& app, const Observed& observed) {
    const auto since = edgesLackOriginSince(app, observed);
    if (!since || observed.now < *since + kNoServersAfter) {
        return {};
    }
    const auto serving = servingEdges(observed);
    return pollEach(serving.empty() ? startingEdges(observed) : serving, {.id = kConnectionPoll,
                                                                          .port = kEdgeAdminPort,
                                                                          .path = "/connection",
                                                                          .digest = ignoreBody});
}

void reportEdgesWithoutServers(const api::ScalableApp& app, const Observed& observed,
                               TierState& out) {
    const auto answers = answersTo(observed, kConnectionPoll);
    const bool isStale = std::ranges::any_of(
        out.conditions, [](const ExtraCondition& one) { return one.reason == "OriginDown"; });
    if (answers.empty()) {
        if (isStale || edgesLackOriginSince(app, observed)) {
            // Reconcile again when edgeConnectionPolls() begins to test the edges' connection.
            sooner(out.requeueAfter, kNoServersAfter);
        }
    } else if (std::ranges::all_of(
                   answers, [](const auto& one) { return one.second->body == "unreachable"; })) {
        reportNoServers(observed,
                        "web pods are ready, but no edge can resolve or connect to " +
                            qualifiedHostOf(app, originName(app)),
                        out);
    }
}

}  // namespace plan
