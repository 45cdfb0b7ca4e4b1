#include "plan/common/children.h"

#include "api/labels.h"
#include "plan/common/names.h"

namespace plan {

using base::Json;

std::string tierOf(const Json& child) {
    const auto* labels = base::at(child, "/metadata/labels");
    return labels == nullptr ? "" : labels->value(api::kTierLabel, "");
}

std::vector<const Json*> childrenOf(const Observed& observed, const std::string& tier) {
    std::vector<const Json*> out;
    const auto label = tierIn(tier);
    const auto set = setIn(tier);
    for (const auto& child : observed.children) {
        if (tierOf(child) == label &&
            (set.empty() || child.at("metadata").at("labels").value(api::kSetLabel, "") == set)) {
            out.push_back(&child);
        }
    }
    return out;
}

const Json* findChild(const Observed& observed, const std::string& kind, const std::string& name) {
    for (const auto& child : observed.children) {
        if (base::viewAt(child, "/kind") == kind && base::viewAt(child, "/metadata/name") == name &&
            base::at(child, "/metadata/deletionTimestamp") == nullptr) {
            return &child;
        }
    }
    return nullptr;
}

}  // namespace plan
