#include "plan/stateful/member_set.h"

#include <algorithm>
#include <string_view>

#include "api/object.h"
#include "plan/common/children.h"
#include "plan/common/names.h"

namespace plan {
namespace {

using base::Json;
using base::textAt;

bool isNumbered(std::string_view name, const std::string& prefix) {
    return name.starts_with(prefix) && name.size() > prefix.size() &&
           name.find_first_not_of("0123456789", prefix.size()) == std::string_view::npos;
}

bool isTerminating(const Json* object) {
    return base::at(*object, "/metadata/deletionTimestamp") != nullptr;
}

}  // namespace

SetView observeSet(const MemberSet& set, const Observed& observed) {
    SetView out{
        .statefulSet = findChild(observed, "StatefulSet", set.name), .pods = {}, .claims = {}};
    const std::string pods = set.name + "-";
    const std::string claims = "data-" + pods;
    for (const auto* child : childrenOf(observed, set.tier)) {
        const auto kind = textAt(*child, "/kind");
        const auto name = textAt(*child, "/metadata/name");
        if (kind == "Pod" && isNumbered(name, pods)) {
            out.pods.push_back(child);
        } else if (kind == "PersistentVolumeClaim" && isNumbered(name, claims) &&
                   !isTerminating(child)) {
            out.claims.push_back(child);
        }
    }
    return out;
}

std::vector<const Json*> outdatedMembers(const SetView& view) {
    if (view.statefulSet == nullptr) {
        return {};
    }
    const Json& set = *view.statefulSet;
    auto revision = textAt(set, "/status/updateRevision");
    if (revision.empty() || base::intAt(set, "/status/observedGeneration") !=
                                base::intAt(set, "/metadata/generation")) {
        return {};
    }
    auto out = view.pods;
    std::erase_if(out, [&](const Json* pod) {
        return !api::isControlledBy(*pod, set) ||
               textAt(*pod, "/metadata/labels/controller-revision-hash") == revision;
    });
    return out;
}

const Json* nextOutdated(const SetView& view, const ReplaceOrder& order) {
    const auto outdated = outdatedMembers(view);
    if (outdated.empty() || std::ranges::any_of(outdated, isTerminating)) {
        return nullptr;
    }
    for (const auto* pod : outdated) {
        if (order.losesNothing(*pod)) {
            return pod;
        }
    }
    auto lower = [&](const Json* a, const Json* b) { return order.rank(*a) < order.rank(*b); };
    return order.healthy ? *std::ranges::min_element(outdated, lower) : nullptr;
}

Json setStatus(const MemberSet& set, const SetView& view, const std::string& primary) {
    const auto ready = view.statefulSet == nullptr
                           ? 0
                           : base::intAt(*view.statefulSet, "/status/readyReplicas").value_or(0);
    Json out{{"name", set.name}, {"tier", tierIn(set.tier)}, {"id", set.id},
             {"size", set.size}, {"ready", ready},           {"binding", set.binding}};
    if (!primary.empty()) {
        out["primary"] = primary;
    }
    if (const auto outdated = outdatedMembers(view); !outdated.empty()) {
        out["outdated"] = outdated.size();
    }
    return out;
}

}  // namespace plan
