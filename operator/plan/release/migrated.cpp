#include "plan/release/migrated.h"

#include <algorithm>

#include "api/object.h"
#include "plan/common/children.h"
#include "plan/common/job_runs.h"
#include "plan/common/region.h"
#include "plan/diff.h"
#include "plan/release/stored.h"

namespace plan {

using base::Json;

namespace {

// A short record (`hasAllSettings`) has no `migrated` fact, so the status is read too.
bool wasMigrated(const api::ScalableApp& app, const RecordedRelease& release) {
    return release.settings.contains(release_fact::kMigrated) ||
           std::ranges::any_of(app.status.web->releases, [&](const api::ReleaseEntry& entry) {
               return entry.number == release.number &&
                      (entry.migration == api::MigrationState::Completed ||
                       entry.migration == api::MigrationState::BreaksPrevious ||
                       entry.firstServedAt());
           });
}

}  // namespace

bool haveSameMigration(const Json& one, const Json& other) {
    return base::viewAt(one, "/web.image") == base::viewAt(other, "/web.image") &&
           base::arrayAt(one, "/migration.command") == base::arrayAt(other, "/migration.command") &&
           base::arrayAt(one, "/migration.args") == base::arrayAt(other, "/migration.args");
}

std::string migrationName(const api::ScalableApp& app) {
    constexpr size_t kDigits = 10;
    Json release{{"image", app.candidate().web.image}, {"command", app.migration->command}};
    // A completed Job of this name is the record of the migration. Jobs without arguments were named
    // without this key, and another name would run them again.
    if (!app.migration->args.empty()) {
        release["args"] = app.migration->args;
    }
    return app.name + "-migration-" + intentHash(release).substr(0, kDigits);
}

bool isMigratedHere(const api::ScalableApp& app, const Observed& observed) {
    const auto* job = findChild(observed, "Job", migrationName(app));
    // Whether the previous release can still run is known only when the guard has reported.
    const auto& guard = *app.status.migration->guard;
    const bool awaitsVerdict =
        guard.job == migrationName(app) &&
        (guard.step == api::GuardStep::Running || guard.step == api::GuardStep::Disarming);
    return job != nullptr && endedAs(*job, "Complete") != nullptr && !awaitsVerdict;
}

bool migrationHasArrived(const api::ScalableApp& app) {
    const auto& returnedTo = app.status.migration->returnedTo;
    const auto& arrived = returnedTo.empty() ? app.status.geo->migrated : returnedTo;
    return !arrived.empty() && arrived == migrationName(app);
}

bool mayRollOut(const api::ScalableApp& app, const Observed& observed) {
    return !app.migration || observed.assumeServing || migrationHasArrived(app) ||
           (writesHere(app) && isMigratedHere(app, observed));
}

bool returnsToMigratedRelease(const api::ScalableApp& app, const Observed& observed) {
    // A second region learns of a migration only from the primary region's Job.
    if (!app.migration || api::peerOf(app.geo) != nullptr ||
        findChild(observed, "Job", migrationName(app)) != nullptr) {
        return false;
    }
    const Json wanted{{"web.image", app.web.image},
                      {"migration.command", app.migration->command},
                      {"migration.args", app.migration->args}};
    const auto isWanted = [&](const RecordedRelease& one) {
        return haveSameMigration(one.settings, wanted);
    };
    const auto releases = storedReleases(observed);
    // The mark outlasts the older releases, of which the record keeps only ten.
    if (!releases.empty() && isWanted(releases.back()) &&
        releases.back().settings.contains(release_fact::kReturned)) {
        return true;
    }
    // Removing `migration` and adding it again does not leave a release.
    const auto left = std::find_if(releases.rbegin(), releases.rend(), [&](const auto& one) {
        return !isWanted(one) && (one.settings.contains("migration.command") ||
                                  base::viewAt(one.settings, "/web.image") != app.web.image);
    });
    if (left == releases.rend()) {
        return false;
    }
    // Only backwards: a user who has undone a newer migration deletes its Job to run it again.
    const auto firstOfLeft = std::ranges::find_if(
        releases, [&](const auto& one) { return haveSameMigration(one.settings, left->settings); });
    return std::any_of(releases.begin(), firstOfLeft,
                       [&](const auto& one) { return isWanted(one) && wasMigrated(app, one); });
}

bool previousReleaseServes(const api::ScalableApp& app) {
    return app.serving().hold.bound != nullptr || app.serving().hold.unrecorded;
}

const Json* unfinishedMigration(const Observed& observed, const std::vector<const Json*>& except) {
    auto isExcepted = [&](std::string_view uid) {
        return std::ranges::any_of(
            except, [&](const Json* job) { return base::viewAt(*job, "/metadata/uid") == uid; });
    };
    for (const auto* job : jobsOf(observed, kMigrationTier)) {
        if (!isFinished(*job) && !isExcepted(base::viewAt(*job, "/metadata/uid"))) {
            return job;
        }
    }
    for (const auto* child : childrenOf(observed, kMigrationTier)) {
        if (base::viewAt(*child, "/kind") == "Pod" && isActivePod(*child) &&
            !isExcepted(api::controllerOf(*child).uid)) {
            return child;
        }
    }
    return nullptr;
}

}  // namespace plan
