#include "plan/cache/state.h"

#include <algorithm>
#include <format>
#include <map>

#include "api/condition.h"
#include "base/text.h"
#include "plan/cache/changes.h"
#include "plan/cache/clients.h"
#include "plan/cache/fill.h"
#include "plan/cache/sets.h"
#include "plan/cache/writes.h"
#include "plan/common/requeue.h"
#include "plan/common/rollout.h"
#include "plan/stateful/stateful_set.h"
#include "plan/stateful/volumes.h"

namespace plan {
namespace {

using api::ScalableApp;
using base::Json;
using namespace std::chrono_literals;

constexpr auto kPollSoon = 1s;
// An election takes less.
constexpr auto kLongWithout = 30s;

struct SetState {
    int64_t ready = 0;
    std::string primary;
    bool serving = false;
    std::string doing;
    std::optional<Cause> cause;
};

// When an election has taken too long. Empty while the cache was ready at the last reconcile.
std::optional<base::WallTime> electionDeadline(const ScalableApp& app) {
    const auto* before = api::findCondition(app.status.conditions, kCacheCondition);
    base::WallTime since;
    if (before == nullptr || before->status == api::kTrue ||
        !base::parseTime(before->lastTransitionTime, since)) {
        return std::nullopt;
    }
    return since + kLongWithout;
}

// The pods are fine, but no member accepts writes.
std::optional<Cause> withoutPrimary(const ScalableApp& app, base::WallTime now) {
    auto deadline = electionDeadline(app);
    if (!deadline || now < *deadline) {
        return std::nullopt;
    }
    return Cause{.reason = "NoPrimary",
                 .subject = "",
                 .detail = "the sentinels have not elected a primary; see their logs",
                 .since = base::formatTime(*deadline - kLongWithout)};
}

SetState stateOf(const ScalableApp& app, const CacheSet& set, const Observed& observed) {
    auto children = childrenOf(set, observed);
    auto workload = workloadOf(set.name, children);
    auto view = viewOf(set, observed);
    SetState out;
    out.ready = countAt(workload.deployment, "/status/readyReplicas");
    out.doing = unfinished(workload, set.replicas, out.ready, set.replicas);
    out.cause = rootCause(workload);
    if (set.members == 1) {
        out.primary = out.ready > 0 ? memberName(set, 0) : "";
        out.serving = out.ready > 0;
        return out;
    }
    out.primary = view.primary;
    // One that is ready leads, or has its data from the one that does.
    out.serving =
        view.known ? !view.primary.empty() && view.replicas > 0 : out.ready * 2 > set.members;
    if (out.doing.empty() && !out.serving) {
        out.doing = "Electing";
        out.cause = out.cause ? out.cause : withoutPrimary(app, observed.now);
    }
    return out;
}

// A drain of one of three nodes leaves two members on another, and nothing moves one back.
std::vector<SinglePoint> placesOfAMajority(const CacheSet& set,
                                           const std::vector<const Json*>& readyPods) {
    if (auto shared = sharedPlaces(kCacheTier, readyPods); !shared.empty()) {
        return shared;
    }
    std::map<std::string, int64_t> membersOn;
    for (const auto* pod : readyPods) {
        const auto node = base::textAt(*pod, "/spec/nodeName");
        if (!node.empty() && ++membersOn[node] * 2 > set.members) {
            return {{kCacheTier, "node " + node,
                     "most members of " + set.name +
                         " run on it, so writes are rejected while it is down; delete the pod " +
                         base::textAt(*pod, "/metadata/name") +
                         " when another node has room for it and can attach its volume, if any"}};
        }
    }
    return {};
}

void merge(const CacheSet& set, SetState now, TierState& out) {
    out.serving = out.serving && now.serving;
    if (out.doing.empty()) {
        out.doing = now.doing;
    }
    if (!out.cause && now.cause) {
        out.cause = std::move(now.cause);
        out.cause->part = set.type == kSessions ? kSessions : "";
    }
    if (set.members == 1) {
        out.singlePoints.push_back({kCacheTier, "the only member of " + set.name,
                                    "nothing takes over while it restarts; "
                                    "set `cache.highlyAvailable: true`"});
    }
}

}  // namespace

TierState cacheState(const ScalableApp& app, const Observed& observed) {
    TierState out;
    out.serving = true;
    int64_t members = 0;
    int64_t ready = 0;
    std::vector<std::string> primaries;
    std::optional<Cause> refused;
    for (const auto& asked : runningCacheSets(app, observed)) {
        auto set = scaleStep(asked, observed);
        auto now = stateOf(app, set, observed);
        // A step may be complete while further ones are to come.
        if (now.doing.empty() &&
            (set.members != asked.members || isGainingVolumes(set, observed))) {
            now.doing = "RollingOut";
        }
        members += set.replicas;
        ready += now.ready;
        if (!now.primary.empty()) {
            primaries.push_back(now.primary);
        }
        if (set.members > 1) {
            auto points = placesOfAMajority(set, readyPodsOf(childrenOf(set, observed)));
            out.singlePoints.insert(out.singlePoints.end(), points.begin(), points.end());
        }
        const auto memberSet = memberSetOf(asked);
        const auto view = observeSet(memberSet, observed);
        out.sets.push_back(setStatus(memberSet, view, now.primary));
        merge(set, std::move(now), out);
        warnOfRedisClients(set, observed, out.warnings);
        warnOfRedisMemory(app, set, observed, out.warnings);
        refused = refused ? refused : refusedWrites(set, observed);
        if (!out.cause) {
            out.cause = growthProblem(memberSet, view, observed);
        }
    }
    out.settled = out.doing.empty();
    if (!out.settled) {
        out.pollEvery = kPollSoon;
    }
    if (auto deadline = electionDeadline(app); !out.serving && deadline > observed.now) {
        out.requeueAfter = untilAfter(*deadline, observed.now);
    }
    if (refused) {
        // A release may be what frees the memory, so this must not hold it back.
        out.backpressure = out.serving;
        out.serving = false;
        out.settled = false;
        out.cause = out.cause && !out.cause->starting ? out.cause : refused;
    }
    out.progress = countOf(ready, members);
    out.summary.cache = api::CacheStatus{.members = members,
                                         .ready = ready,
                                         .summary = std::format("{}/{}", ready, members),
                                         .primary = base::join(primaries, ", ")};
    return out;
}

}  // namespace plan
