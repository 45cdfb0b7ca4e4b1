#include "plan/stateful/stateful_set.h"

#include "plan/common/names.h"
#include "plan/stateful/volumes.h"

namespace plan {
namespace {

using api::ScalableApp;
using base::Json;

Json selectorOf(const ScalableApp& app, const MemberSet& set) {
    Json labels = selectorFor(app, set.tier);
    labels.update(set.labels);
    return {{"matchLabels", std::move(labels)}};
}

}  // namespace

Json statefulSet(const ScalableApp& app, const MemberSet& set, const SetView& view,
                 StatefulSetSpec spec) {
    Json out = childOf(app, "apps/v1", "StatefulSet", set.name, set.tier);
    out["metadata"]["labels"].update(set.labels);
    const char* claims = app.deletionPolicy == api::DeletionPolicy::Delete ? "Delete" : "Retain";
    out["spec"] = {{"serviceName", set.name},           {"replicas", spec.replicas},
                   {"podManagementPolicy", "Parallel"}, {"updateStrategy", {{"type", "OnDelete"}}},
                   {"revisionHistoryLimit", 3},         {"selector", selectorOf(app, set)},
                   {"template", std::move(spec.pod)}};
    if (set.storageGiB > 0) {
        out["spec"]["volumeClaimTemplates"] = claimTemplates(set, view);
        out["spec"]["persistentVolumeClaimRetentionPolicy"] = {{"whenDeleted", claims},
                                                               {"whenScaled", "Retain"}};
    }
    return withKeptTemplate(std::move(out), spec.keepsTemplate ? view.statefulSet : nullptr,
                            spec.inputs);
}

Json memberBudget(const ScalableApp& app, const MemberSet& set, const std::string& name) {
    Json out = childOf(app, "policy/v1", "PodDisruptionBudget", name, set.tier);
    out["spec"] = {{"selector", selectorOf(app, set)},
                   {"maxUnavailable", 1},
                   {"unhealthyPodEvictionPolicy", "AlwaysAllow"}};
    return out;
}

}  // namespace plan
