#include "plan/maintenance/maintenance.h"

#include "api/condition.h"
#include "plan/common/maintenance.h"

namespace plan {
namespace {

constexpr const char* kMaintenanceCondition = "InMaintenance";

bool maintenanceWanted(const api::ScalableApp& app) {
    return app.maintenance.enabled;
}

TierIntents maintenanceIntents(const api::ScalableApp& /*app*/, const Observed& /*observed*/) {
    return {};
}

TierState maintenanceState(const api::ScalableApp& app, const Observed& observed) {
    const auto waitsFor = maintenanceWaitsFor(app, observed);
    TierState out;
    out.serving = out.settled = waitsFor.empty();
    out.doing = out.settled ? "" : "EnteringMaintenance";
    out.progress = out.settled
                       ? "visitors get the maintenance page, and workers and jobs are stopped"
                       : "waiting for " + waitsFor;
    out.summary.maintenance = api::MaintenanceStatus{.inForce = out.settled};
    for (const auto& worker : app.workers) {
        if (worker.scaling.external && !worker.http) {
            out.warnings.push_back(
                {.reason = "WorkerNotStopped",
                 .message = "the worker " + worker.name +
                            " has `scaling.mode: External` and keeps running: pause "
                            "its autoscaler and scale it to 0"});
        }
    }
    const auto* before = api::findCondition(app.status.conditions, kMaintenanceCondition);
    if (out.settled && (before == nullptr || before->status != api::kTrue)) {
        out.events.push_back({.reason = "MaintenanceStarted",
                              .action = "Maintain",
                              .note = "maintenance: " + out.progress});
    }
    return out;
}

}  // namespace

Tier maintenanceTier() {
    return {.name = "maintenance",
            .condition = kMaintenanceCondition,
            .wanted = maintenanceWanted,
            .intents = maintenanceIntents,
            .state = maintenanceState,
            .conditionMetrics = {{kMaintenanceCondition, "scalableapp_maintenance",
                                  "1 while the ScalableApp's maintenance is in force, 0 while it "
                                  "begins; absent without maintenance"}}};
}

}  // namespace plan
