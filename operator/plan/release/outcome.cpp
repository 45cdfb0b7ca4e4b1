#include "plan/release/outcome.h"

#include <algorithm>
#include <string_view>

#include "plan/common/children.h"
#include "plan/common/job_runs.h"
#include "plan/common/rollout.h"
#include "plan/pod/web_pods.h"
#include "plan/release/candidate.h"
#include "plan/release/migrated.h"
#include "plan/release/outgoing.h"

namespace plan {
namespace {

using api::MigrationState;
using api::ScalableApp;
using base::Json;

MigrationState migrationOutcome(const ScalableApp& app, const Observed& observed) {
    const auto* job = findChild(observed, "Job", migrationName(app));
    if (job != nullptr && endedAs(*job, "Failed") != nullptr) {
        return MigrationState::Failed;
    }
    if (!migrationHasArrived(app) && !isMigratedHere(app, observed)) {
        return MigrationState::Pending;
    }
    const auto& last = *app.status.migration;
    return last.job == migrationName(app) && last.guard->breaksPrevious
               ? MigrationState::BreaksPrevious
               : MigrationState::Completed;
}

bool workersAreRolledOut(const ScalableApp& app, const Observed& observed) {
    return allWorkersExist(app, observed) &&
           std::ranges::all_of(childrenOf(observed, "workers"), [](const Json* child) {
               return base::viewAt(*child, "/kind") != "Deployment" || hasEndedRollout(*child);
           });
}

// Whether the web pods and workers run the release in the spec. Workloads are compared only in the
// fields that the operator sets, so environment variables that other tools add do not matter.
bool isRolledOut(const ScalableApp& app, const Observed& observed,
                 const std::vector<TierReport>& reports) {
    return workersAreRolledOut(app, observed) &&
           std::ranges::all_of(reports, [](const TierReport& report) {
               return report.tier->name == std::string_view(kWebTier)
                          ? report.podsAreApplied &&
                                (report.podsAreSettled || report.state.doing == kScaledToZero)
                          : report.podsAreApplied || !runsRelease(*report.tier);
           });
}

bool isWithdrawn(const ScalableApp& app) {
    const auto& canary = *app.status.canary;
    return canary.step == api::CanaryStep::Withdrawn && canary.release == canaryReleaseId(app);
}

// Returns why the release's migration, canary or pods fail. Unrelated tiers' failures are ignored.
api::Part<api::CauseStatus> ownCause(const Releases& releases,
                                     const std::vector<TierReport>& reports) {
    const auto holder = releases.heldBy();
    for (const auto& report : reports) {
        const std::string_view tier = report.tier->name;
        const bool isOwn = !releases.isHeld() ? runsRelease(*report.tier)
                           : holder == api::ReleaseHold::RefusedTier
                               ? report.isRefused
                               : tier == tierThatHolds(holder);
        if (const auto& cause = report.state.cause;
            isOwn && !report.state.settled && cause && !cause->starting) {
            return cause->published(report.tier->name);
        }
    }
    return {};
}

}  // namespace

api::ReleaseEntry outcomeOf(const Releases& releases, const Observed& observed,
                            const std::vector<TierReport>& reports) {
    using enum api::ReleaseOutcome;
    const auto& app = releases.candidate();
    api::ReleaseEntry out{
        .outcome = RollingOut, .heldBy = releases.heldBy(), .cause = ownCause(releases, reports)};
    if (app.migration) {
        out.migration = migrationOutcome(app, observed);
    }
    if (out.migration == MigrationState::Failed) {
        out.outcome = MigrationFailed;
    } else if (out.migration == MigrationState::Pending) {
        out.outcome = app.hold.awaitsStop ? RollingOut : Migrating;
    } else if (releases.isHeld() && isWithdrawn(app)) {
        out.outcome = Withdrawn;
    } else if (!releases.isHeld() && isRolledOut(app, observed, reports)) {
        out.outcome = Released;
        out.cause.reset();
    }
    return out;
}

}  // namespace plan
