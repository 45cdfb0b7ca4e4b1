#include "plan/migration/guard_settings.h"

#include <algorithm>
#include <set>

#include "api/pod.h"
#include "plan/common/children.h"
#include "plan/common/job_runs.h"
#include "plan/common/names.h"
#include "plan/diff.h"
#include "plan/migration/guard.h"
#include "plan/pod/web_pods.h"
#include "plan/release/candidate.h"
#include "plan/release/migrated.h"

namespace plan {
namespace {

// Returns the id of the release whose statements the database records. A release counts as running
// until the last pod with its image has ended, so that its workers and jobs do not count for the
// next.
std::string runningRelease(const Observed& observed, const std::string& before) {
    std::set<std::string> ofWeb;
    for (const auto& child : observed.children) {
        const auto tier = tierIn(tierOf(child));
        if (base::viewAt(child, "/kind") != "Pod" || !isActivePod(child) ||
            tier == kMigrationTier) {
            continue;
        }
        auto release = intentHash({{"image", base::textAt(api::mainContainer(child), "/image")}});
        if (release == before) {
            return before;
        }
        if (tier == kWebTier) {
            ofWeb.insert(std::move(release));
        }
    }
    return ofWeb.size() == 1 ? *ofWeb.begin() : before;
}

// Returns whether canary pods may use the database. This is true even before the first pod exists,
// because the database members learn of the canary seconds later.
bool canaryMaySendStatements(const api::ScalableApp& app, const Observed& observed) {
    return app.status.canary->step == api::CanaryStep::Starting ||
           std::ranges::any_of(observed.children, [](const base::Json& child) {
               return base::viewAt(child, "/kind") == "Pod" && isActivePod(child) &&
                      tierIn(tierOf(child)) == kCanaryTier;
           });
}

void addGuardSettings(const SettingsInput& given, DynamicSettings& out) {
    // The initial settings get no guard. They are part of the pod template, which `migration.guard`
    // must not change.
    if (given.observed == nullptr) {
        return;
    }
    const auto& app = given.db.app;
    const auto before = given.before.guard.value_or(contract::Guard{});
    const auto record = guardRecordOf(app);
    const auto guard = app.migration ? app.migration->guard : std::nullopt;
    contract::Guard wanted{.release = runningRelease(*given.observed, before.release)};
    if (canaryMaySendStatements(app, *given.observed)) {
        wanted.canary = true;
    }
    if (guard && record.isArmed()) {
        // An earlier release's Job keeps its `accept`, because the spec may already name the next
        // release.
        const bool accept =
            record.job == migrationName(app) ? isAccepted(app) : before.run && before.run->accept;
        wanted.run = {
            .id = record.run, .maxBlockSeconds = guard->maxBlockSeconds, .accept = accept};
    } else if (!guard && before.run && unfinishedMigration(*given.observed) != nullptr) {
        // The guard was removed from the spec, but the running Job needs its login until it ends.
        wanted.run = {
            .id = before.run->id, .maxBlockSeconds = before.run->maxBlockSeconds, .accept = true};
    }
    if (guard || wanted.run) {
        out.member.guard = std::move(wanted);
    }
}

}  // namespace

DatabaseFeature guardFeature() {
    return {.settings = addGuardSettings};
}

}  // namespace plan
