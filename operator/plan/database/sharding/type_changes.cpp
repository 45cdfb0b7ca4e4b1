#include "plan/database/sharding/type_changes.h"

#include <string>

#include "plan/common/annotations.h"
#include "plan/common/children.h"
#include "plan/common/patches.h"

namespace plan {
namespace {

constexpr const char* kTypesAnnotation = "scalableapp.dev/shard-types";

}  // namespace

std::vector<Patch> rolloutsForTypeChanges(const api::ScalableApp& app, const Observed& observed) {
    std::vector<Patch> out;
    const auto& changes = *app.status.sharding->typeChanges;
    if (!changes.lastSeenAt) {
        return out;
    }
    const auto seenAt = base::formatTime(*changes.lastSeenAt);
    const auto count = std::to_string(changes.count);
    for (const char* tier : {"web", "workers"}) {
        for (const auto* child : childrenOf(observed, tier)) {
            if (base::viewAt(*child, "/kind") == "Deployment" &&
                base::viewAt(*child, "/metadata/creationTimestamp") <= seenAt &&
                annotationOf(child->at("spec").at("template"), kTypesAnnotation) != count) {
                out.push_back(
                    patchOf(*child, {podAnnotationOperation(*child, kTypesAnnotation, count)}));
            }
        }
    }
    return out;
}

}  // namespace plan
