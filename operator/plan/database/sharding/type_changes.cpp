#include "plan/database/sharding/type_changes.h"

#include <string>

#include "plan/common/annotations.h"
#include "plan/common/children.h"
#include "plan/common/patches.h"

namespace plan {
namespace {

constexpr const char* kTypesAnnotation = "scalableapp.dev/shard-types";

}  // namespace

// The mover's count drops while a cluster is down, so only a rise counts as a change.
void reportTypeChanges(const api::ScalableApp& app, int64_t count, base::WallTime now,
                       TierState& out) {
    const auto& before = app.remembered.sharding;
    if (count > before.typeChanges) {
        out.summary["typeChanges"] = {{"count", count}, {"lastSeenAt", base::formatTime(now)}};
    } else if (before.typeChanges > 0) {
        out.summary["typeChanges"] = {{"count", before.typeChanges},
                                      {"lastSeenAt", before.typeChangeSeenAt}};
    }
}

std::vector<Patch> rolloutsForTypeChanges(const api::ScalableApp& app, const Observed& observed) {
    std::vector<Patch> out;
    const auto& seenAt = app.remembered.sharding.typeChangeSeenAt;
    const auto count = std::to_string(app.remembered.sharding.typeChanges);
    for (const char* tier : {"web", "workers"}) {
        for (const auto* child : childrenOf(observed, tier)) {
            if (base::viewAt(*child, "/kind") == "Deployment" && !seenAt.empty() &&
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
