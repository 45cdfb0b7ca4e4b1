#include "plan/queue/changes.h"

#include <algorithm>

#include "api/pod.h"
#include "plan/common/annotations.h"
#include "plan/common/children.h"
#include "plan/queue/backlog.h"
#include "plan/queue/sets.h"
#include "plan/stateful/volumes.h"

namespace plan {

using api::ScalableApp;
using base::Json;
using base::textAt;

std::vector<const Json*> stuckBrokers(const SetView& view, const Observed& observed) {
    if (!readyBrokers(observed).empty()) {
        return {};
    }
    auto outdated = outdatedMembers(view);
    bool broken = std::any_of(outdated.begin(), outdated.end(), [](const Json* pod) {
        auto cause = causeOfPod(*pod);
        return cause && !cause->starting;
    });
    return broken ? outdated : std::vector<const Json*>();
}

bool hasMember(const Json& claim) {
    return !annotationOf(claim, kMemberAnnotation).empty();
}

void keepOneCluster(const ScalableApp& app, const Observed& observed, TierIntents& out) {
    auto claims = volumesOf(observed, kQueueTier);
    bool founded = std::any_of(claims.begin(), claims.end(),
                               [](const Json* claim) { return hasMember(*claim); });
    for (const auto* broker : runningBrokers(observed)) {
        auto name = textAt(*broker, "/metadata/name");
        auto claim = std::find_if(claims.begin(), claims.end(), [&](const Json* one) {
            return textAt(*one, "/metadata/name") == "data-" + name;
        });
        if (api::isReadyPod(*broker) && claim != claims.end() && !hasMember(**claim)) {
            out.annotations.push_back(annotationPatch(**claim, kMemberAnnotation, "true"));
        }
    }
    const auto* first = findChild(observed, "Pod", brokerAt(app, 0));
    if (!founded && first != nullptr && !api::isReadyPod(*first) &&
        annotationOf(*first, kMayFoundAnnotation).empty()) {
        out.annotations.push_back(annotationPatch(*first, kMayFoundAnnotation, "true"));
    }
}

}  // namespace plan
