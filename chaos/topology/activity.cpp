#include "chaos/topology/activity.h"

#include "api/scalable_app.h"
#include "base/json.h"

namespace chaos::topology {

bool isImporting(const api::ScalableApp& spec) {
    return spec.database && spec.database->import &&
           base::textAt(spec.lastStatus, "/database/import/step") != "Done";
}

Activity parseActivity(const base::Json& app, const api::ScalableApp& spec) {
    const auto holds = [&](const char* type) {
        const auto* condition = api::findCondition(spec.conditions, type);
        return condition != nullptr && condition->status == api::kTrue;
    };
    if (spec.maintenance.enabled || holds("InMaintenance")) {
        return {Busy::Exclusive,
                "the application is in maintenance, so the load balancer answers in its place"};
    }
    if (const auto step = base::textAt(app, "/status/canary/step");
        step == "Starting" || step == "Testing" || step == "Suspended") {
        return {
            Busy::Exclusive,
            "a canary release is being tested, and the probe's requests would count as visitors"};
    }
    for (const auto& operation : base::arrayAt(app, "/status/operations")) {
        const auto step = base::textAt(operation, "/step");
        if (!step.empty() && step != "Succeeded" && step != "Failed") {
            return {Busy::Working, "the operation " + base::textAt(operation, "/kind") + " of " +
                                       base::textAt(operation, "/set") + " is running"};
        }
    }
    if (isImporting(spec)) {
        return {Busy::Working, "the import of the database has not finished"};
    }
    if (holds("HighErrorRate")) {
        return {Busy::Working, "the application has the condition HighErrorRate"};
    }
    const auto observed = base::intAt(app, "/status/observedGeneration");
    if (holds("Reconciling") ||
        (observed && observed != base::intAt(app, "/metadata/generation"))) {
        return {Busy::Settling, "a change is being rolled out"};
    }
    return holds("Ready") ? Activity() : Activity{Busy::Settling, "the application is not Ready"};
}

}  // namespace chaos::topology
