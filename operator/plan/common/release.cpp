#include "plan/common/release.h"

#include <algorithm>

#include "api/condition.h"
#include "plan/common/children.h"
#include "plan/common/job_runs.h"
#include "plan/common/region.h"
#include "plan/diff.h"

namespace plan {

using base::Json;

std::string migrationName(const api::ScalableApp& app) {
    constexpr size_t kDigits = 10;
    std::string release =
        intentHash({{"image", app.web.image}, {"command", app.migration->command}});
    return app.name + "-migration-" + release.substr(0, kDigits);
}

const Json* endedAs(const Json& job, const char* how) {
    for (const auto& condition : base::arrayAt(job, "/status/conditions")) {
        if (base::textAt(condition, "/type") == how &&
            base::textAt(condition, "/status") == api::kTrue) {
            return &condition;
        }
    }
    return nullptr;
}

bool isMigratedHere(const api::ScalableApp& app, const Observed& observed) {
    const auto* job = findChild(observed, "Job", migrationName(app));
    // Whether the previous release can still run is known only when the guard has reported.
    const auto& guard = app.remembered.migration.guard;
    const auto step = base::viewAt(guard, "/step");
    const bool awaitsVerdict = base::viewAt(guard, "/job") == migrationName(app) &&
                               (step == "Running" || step == "Disarming");
    return job != nullptr && endedAs(*job, "Complete") != nullptr && !awaitsVerdict;
}

bool migrationHasArrived(const api::ScalableApp& app) {
    const auto& arrived = app.remembered.region.migrated;
    return !arrived.empty() && arrived == migrationName(app);
}

bool mayRollOut(const api::ScalableApp& app, const Observed& observed) {
    return !app.migration || observed.assumeServing || migrationHasArrived(app) ||
           (writesHere(app) && isMigratedHere(app, observed));
}

const Json* unfinishedMigration(const Observed& observed, const std::vector<const Json*>& except) {
    auto isExcepted = [&](const Json& object, const char* uid) {
        return std::ranges::any_of(except, [&](const Json* job) {
            return base::viewAt(*job, "/metadata/uid") == base::viewAt(object, uid);
        });
    };
    for (const auto* job : jobsOf(observed, kMigrationTier)) {
        if (!isFinished(*job) && !isExcepted(*job, "/metadata/uid")) {
            return job;
        }
    }
    for (const auto* child : childrenOf(observed, kMigrationTier)) {
        if (base::viewAt(*child, "/kind") == "Pod" && isActivePod(*child) &&
            !isExcepted(*child, "/metadata/ownerReferences/0/uid")) {
            return child;
        }
    }
    return nullptr;
}

}  // namespace plan
