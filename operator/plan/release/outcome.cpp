#include "plan/release/outcome.h"

#include <algorithm>
#include <string_view>

#include "api/release_entry.h"
#include "plan/common/children.h"
#include "plan/common/job_runs.h"
#include "plan/common/rollout.h"
#include "plan/pod/web_pods.h"
#include "plan/release/candidate.h"
#include "plan/release/migrated.h"
#include "plan/release/outgoing.h"

namespace plan {
namespace {

using api::ScalableApp;
using base::Json;

std::string migrationOutcome(const ScalableApp& app, const Observed& observed) {
    const auto* job = findChild(observed, "Job", migrationName(app));
    if (job != nullptr && endedAs(*job, "Failed") != nullptr) {
        return "Failed";
    }
    if (!migrationHasArrived(app) && !isMigratedHere(app, observed)) {
        return "Pending";
    }
    const auto& last = app.remembered.migration;
    return last.job == migrationName(app) && base::boolAt(last.guard, "/breaksPrevious") == true
               ? "BreaksPrevious"
               : "Completed";
}

bool workersAreRolledOut(const ScalableApp& app, const Observed& observed) {
    return allWorkersExist(app, observed) &&
           std::ranges::all_of(childrenOf(observed, "workers"), [](const Json* child) {
               return base::viewAt(*child, "/kind") != "Deployment" || hasEndedRollout(*child);
           });
}

// Judges by what the operator has applied, so that variables which others add do not count.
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
    const auto& canary = app.remembered.canary;
    return base::viewAt(canary, "/step") == canary_step::kWithdrawn &&
           base::viewAt(canary, "/release") == canaryReleaseId(app);
}

std::optional<Told> ownCause(HeldBy holder, const std::vector<TierReport>& reports) {
    for (const auto& report : reports) {
        const std::string_view tier = report.tier->name;
        const bool isOwn = holder == HeldBy::Nothing       ? runsRelease(*report.tier)
                           : holder == HeldBy::RefusedTier ? report.isRefused
                                                           : tier == tierThatHolds(holder);
        if (const auto& cause = report.state.cause;
            isOwn && !report.state.settled && cause && !cause->starting) {
            return cause->told(report.tier->name);
        }
    }
    return std::nullopt;
}

}  // namespace

ReleaseOutcome outcomeOf(const Releases& releases, const Observed& observed,
                         const std::vector<TierReport>& reports) {
    const auto& app = releases.candidate();
    const bool isHeld = releases.heldBy() != HeldBy::Nothing;
    ReleaseOutcome out{.outcome = "RollingOut",
                       .migration = app.migration ? migrationOutcome(app, observed) : "",
                       .cause = ownCause(releases.heldBy(), reports)};
    if (out.migration == "Failed" || out.migration == "Pending") {
        out.outcome = out.migration == "Failed" ? "MigrationFailed"
                      : app.hold.awaitsStop     ? "RollingOut"
                                                : "Migrating";
    } else if (isHeld && isWithdrawn(app)) {
        out.outcome = "Withdrawn";
    } else if (!isHeld && isRolledOut(app, observed, reports)) {
        out.outcome = api::kReleasedOutcome;
        out.cause.reset();
    }
    return out;
}

}  // namespace plan
