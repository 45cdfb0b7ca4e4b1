#include "plan/stateful/stateful_set.h"

#include "plan/common/names.h"

namespace plan {

using api::ScalableApp;
using base::Json;

Json statefulSet(const ScalableApp& app, StatefulSetSpec spec) {
    Json out = childOf(app, "apps/v1", "StatefulSet", spec.name, spec.tier);
    const char* claims = app.deletionPolicy == api::DeletionPolicy::Delete ? "Delete" : "Retain";
    out["spec"] = {{"serviceName", spec.name},
                   {"replicas", spec.members},
                   {"podManagementPolicy", "Parallel"},
                   {"updateStrategy", {{"type", "OnDelete"}}},
                   {"revisionHistoryLimit", 3},
                   {"selector", {{"matchLabels", selectorFor(app, spec.tier)}}},
                   {"template", std::move(spec.pod)}};
    if (!spec.claims.empty()) {
        out["spec"]["volumeClaimTemplates"] = std::move(spec.claims);
        out["spec"]["persistentVolumeClaimRetentionPolicy"] = {{"whenDeleted", claims},
                                                               {"whenScaled", "Retain"}};
    }
    return withKeptTemplate(std::move(out), spec.running, spec.inputs);
}

Json claim(const std::string& name, int64_t sizeGiB, const std::string& storageClass) {
    Json out{{"apiVersion", "v1"},
             {"kind", "PersistentVolumeClaim"},
             {"metadata", {{"name", name}}},
             {"spec",
              {{"accessModes", {"ReadWriteOnce"}},
               {"volumeMode", "Filesystem"},
               {"resources", {{"requests", {{"storage", std::to_string(sizeGiB) + "Gi"}}}}}}}};
    if (!storageClass.empty()) {
        out["spec"]["storageClassName"] = storageClass;
    }
    return out;
}

std::vector<const Json*> outdatedMembers(const Json& set,
                                         const std::vector<const Json*>& children) {
    std::vector<const Json*> out;
    auto revision = base::textAt(set, "/status/updateRevision");
    if (base::intAt(set, "/status/observedGeneration") !=
            base::intAt(set, "/metadata/generation") ||
        revision.empty()) {
        return out;
    }
    for (const auto* child : children) {
        if (base::textAt(*child, "/kind") == "Pod" &&
            base::textAt(*child, "/metadata/ownerReferences/0/uid") ==
                base::textAt(set, "/metadata/uid") &&
            base::textAt(*child, "/metadata/labels/controller-revision-hash") != revision) {
            out.push_back(child);
        }
    }
    return out;
}

Json memberBudget(const ScalableApp& app, const std::string& name, const std::string& tier) {
    Json out = childOf(app, "policy/v1", "PodDisruptionBudget", name, tier);
    out["spec"] = {{"selector", {{"matchLabels", selectorFor(app, tier)}}},
                   {"maxUnavailable", 1},
                   {"unhealthyPodEvictionPolicy", "AlwaysAllow"}};
    return out;
}

}  // namespace plan
