#include "plan/database/changes.h"

#include <algorithm>
#include <vector>

#include "api/object.h"
#include "api/pod.h"
#include "plan/common/annotations.h"
#include "plan/database/names.h"
#include "plan/database/observed.h"
#include "plan/database/primary_fault.h"
#include "plan/database/switchover.h"
#include "plan/root_cause.h"

namespace plan {
namespace {

using base::Json;

std::string nameOf(const Json& pod) {
    return base::textAt(pod, "/metadata/name");
}

bool isPrimaryMember(const DatabaseCluster& cluster, const std::string& name) {
    return cluster.primary() != nullptr && cluster.primary()->name == name;
}

std::string lastMemberOf(const std::string& set, int64_t count) {
    return set + "-" + std::to_string(count - 1);
}

// `count` of them follow or lead, and neither the primary nor its successor is terminating.
bool allWell(const DatabaseCluster& cluster, const std::vector<const Json*>& pods, int64_t count) {
    auto well = std::count_if(pods.begin(), pods.end(), [&](const Json* pod) {
        const auto* member = cluster.find(nameOf(*pod));
        return api::isReadyPod(*pod) && member != nullptr &&
               (member->streams() || member == cluster.primary());
    });
    const bool neededOneLeaves = std::ranges::any_of(pods, [&](const Json* pod) {
        const auto* member = cluster.find(nameOf(*pod));
        return !api::isReadyPod(*pod) && member != nullptr &&
               (member->isSynchronous() || member == cluster.primary());
    });
    return cluster.primary() != nullptr && well == count && !neededOneLeaves;
}

// A member that is scaled away never returns, so a failed preStop hook would leave no primary. In a
// region that follows, any standby may take over.
bool mustSwitchOverFirst(const DatabaseCluster& cluster, const std::string& leaving) {
    return !cluster.follows && isPrimaryMember(cluster, leaving);
}

// Patroni promotes only the synchronous standby, and appoints one about 2 s after it streams. A
// primary that leaves before then has no successor, and writes stop until it is back.
bool awaitsSuccessor(const DatabaseCluster& cluster, const std::string& name) {
    return isPrimaryMember(cluster, name) && cluster.members.size() > 1 &&
           cluster.synchronous() == nullptr;
}

std::optional<PodRequest> switchoverBeforeRemoval(const Cluster& db, const Observed& observed,
                                                  const DatabaseCluster& cluster,
                                                  const std::string& leaving) {
    if (!mustSwitchOverFirst(cluster, leaving) || awaitsSuccessor(cluster, leaving) ||
        cannotHandOver(cluster)) {
        return std::nullopt;
    }
    return databaseCommand(db, observed, leaving, "POST", "/switchover", {{"leader", leaving}});
}

// A standby that has every write is replaced after the others, the primary at last.
int turnOf(const DatabaseCluster& cluster, const std::string& name) {
    if (isPrimaryMember(cluster, name)) {
        return 2;
    }
    return cluster.synchronous() != nullptr && cluster.synchronous()->name == name ? 1 : 0;
}

ReplaceOrder replaceOrder(const DatabaseCluster& cluster, bool well) {
    return {.healthy = well,
            .rank = [&cluster](const Json& pod) { return turnOf(cluster, nameOf(pod)); },
            .losesNothing =
                [&cluster](const Json& pod) {
                    return !api::isReadyPod(pod) && turnOf(cluster, nameOf(pod)) == 0;
                }};
}

// A standby keeps a higher limit until the primary has the lower one, however often it restarts.
// So it takes its turn after the primary.
int restartTurnOf(const DatabaseCluster& cluster, const DatabaseMember& member) {
    constexpr int kAfterPrimary = 3;
    bool waits = member.onlyLowersLimits && &member != cluster.primary();
    return turnOf(cluster, member.name) + (waits ? kAfterPrimary : 0);
}

std::optional<PodRequest> restart(const Cluster& db, const Observed& observed,
                                  const DatabaseCluster& cluster) {
    const DatabaseMember* next = nullptr;
    for (const auto& member : cluster.members) {
        // A region that follows keeps a higher limit until the primary region has the lower one.
        if (member.restartPending && !(cluster.follows && member.onlyLowersLimits) &&
            (next == nullptr || restartTurnOf(cluster, member) < restartTurnOf(cluster, *next))) {
            next = &member;
        }
    }
    if (next == nullptr) {
        return std::nullopt;
    }
    // A restart is shorter than a switchover, after which this member would restart all the same.
    return databaseCommand(db, observed, next->name, "POST", "/restart",
                           {{"restart_pending", true}});
}

// The way out when the primary is gone for good or does no work, and no standby qualifies. The
// request is removed as soon as a leader works, so that it cannot act in a later failure.
void promote(const Cluster& db, const SetView& view, const Observed& observed,
             const DatabaseCluster& cluster, DatabaseStep& out) {
    const auto* primary = cluster.primary();
    const bool stuck = primary != nullptr && primaryFault(db, cluster, observed) &&
                       !(primary->tags.fault && primary->tags.fault->heldBy.empty());
    for (const auto* pod : view.pods) {
        auto request = annotationOf(*pod, kPromoteAnnotation);
        if (!request.empty() && cluster.hasLeader() && !stuck) {
            out.answered.push_back(annotationPatch(*pod, kPromoteAnnotation, ""));
        } else if (request == kAcceptDataLoss && cluster.find(nameOf(*pod)) != nullptr) {
            out.command = databaseCommand(db, observed, nameOf(*pod), "POST", "/failover",
                                          {{"candidate", nameOf(*pod)}});
        }
    }
}

}  // namespace

int64_t membersNow(const MemberSet& set, const SetView& view, const DatabaseCluster& cluster) {
    if (view.statefulSet == nullptr) {
        return set.size;
    }
    int64_t count = base::intAt(*view.statefulSet, "/spec/replicas").value_or(set.size);
    if (count <= set.size) {
        return set.size;
    }
    // The last one may be the one that is broken.
    auto staying = view.pods;
    const auto last = lastMemberOf(set.name, count);
    if (mustSwitchOverFirst(cluster, last) || awaitsSuccessor(cluster, last)) {
        return count;
    }
    std::erase_if(staying, [&](const Json* pod) { return nameOf(*pod) == last; });
    return allWell(cluster, view.pods, count) || allWell(cluster, staying, count - 1) ? count - 1
                                                                                      : count;
}

DatabaseStep nextStep(const Cluster& db, const SetView& view, const Observed& observed,
                      int64_t size) {
    if (view.statefulSet == nullptr) {
        return {};
    }
    auto cluster = databaseCluster(db, observed);
    const int64_t count = base::intAt(*view.statefulSet, "/spec/replicas").value_or(0);
    const bool well = allWell(cluster, view.pods, count);
    auto switchover = switchoverOf(db, view, cluster, observed);
    DatabaseStep out{.command = std::move(switchover.command),
                     .answered = std::move(switchover.removedRequests),
                     .allSynchronous = switchover.allSynchronous};
    if (well && count > size) {
        if (size > 0 && !out.command) {
            out.command =
                switchoverBeforeRemoval(db, observed, cluster, lastMemberOf(db.name(), count));
        }
    } else if (!switchover.progress.running()) {
        const auto* pod = nextOutdated(view, replaceOrder(cluster, well));
        if (pod != nullptr && !awaitsSuccessor(cluster, nameOf(*pod))) {
            out.replaced = pod;
            return out;
        }
        out.command = well ? restart(db, observed, cluster) : std::nullopt;
    }
    promote(db, view, observed, cluster, out);
    return out;
}

}  // namespace plan
