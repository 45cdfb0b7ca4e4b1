#include "plan/stateful/member_set.h"

#include <algorithm>
#include <string_view>

#include "api/object.h"
#include "plan/common/children.h"
#include "plan/common/names.h"
#include "plan/common/rollout.h"

namespace plan {
namespace {

using base::Json;
using base::textAt;

bool isNumbered(std::string_view name, const std::string& prefix) {
    return name.starts_with(prefix) && name.size() > prefix.size() &&
           name.find_first_not_of("0123456789", prefix.size()) == std::string_view::npos;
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
                   !api::isDeleting(*child)) {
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
    if (outdated.empty() ||
        std::ranges::any_of(outdated, [](const Json* pod) { return api::isDeleting(*pod); })) {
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

api::SetStatus setStatus(const MemberSet& set, const SetView& view, const std::string& primary) {
    return {.name = set.name,
            .tier = std::string(tierIn(set.tier)),
            .id = set.id,
            .size = set.size,
            .ready = countAt(view.statefulSet, "/status/readyReplicas"),
            .outdated = std::ssize(outdatedMembers(view)),
            .primary = primary,
            .binding = set.binding};
}

}  // namespace plan
