#include "chaos/topology/activity.h"

#include <format>

#include "api/scalable_app.h"

namespace chaos::topology {

bool isImporting(const api::ScalableApp& spec) {
    return spec.database && spec.database->import &&
           spec.status.database->import->step != api::ImportStep::Done;
}

Activity activityOf(const api::ScalableApp& spec) {
    const auto& status = spec.status;
    const auto holds = [&](const char* type) {
        const auto* condition = api::findCondition(status.conditions, type);
        return condition != nullptr && condition->status == api::kTrue;
    };
    if (spec.maintenance.enabled || holds("InMaintenance")) {
        return {Busy::Exclusive,
                "the application is in maintenance, so the load balancer answers in its place"};
    }
    if (const auto step = status.canary->step; step == api::CanaryStep::Starting ||
                                               step == api::CanaryStep::Testing ||
                                               step == api::CanaryStep::Suspended) {
        return {
            Busy::Exclusive,
            "a canary release is being tested, and the probe's requests would count as visitors"};
    }
    for (const auto& operation : status.operations) {
        if (!operation.step.empty() && operation.running()) {
            return {Busy::Working, std::format("the operation {} of {} is running",
                                               api::word(operation.kind), operation.set)};
        }
    }
    if (isImporting(spec)) {
        return {Busy::Working, "the import of the database has not finished"};
    }
    if (holds("HighErrorRate")) {
        return {Busy::Working, "the application has the condition HighErrorRate"};
    }
    if (holds("Reconciling") ||
        (status.observedGeneration >= 0 && status.observedGeneration != spec.generation)) {
        return {Busy::Settling, "a change is being rolled out"};
    }
    return holds("Ready") ? Activity() : Activity{Busy::Settling, "the application is not Ready"};
}

}  // namespace chaos::topology
