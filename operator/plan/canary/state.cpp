#include "plan/canary/state.h"

#include <chrono>

#include "plan/canary/steps.h"
#include "plan/common/region.h"
#include "plan/common/requeue.h"
#include "plan/common/rollout.h"
#include "plan/loadbalancer/canary_share.h"
#include "plan/release/refused_tiers.h"
#include "plan/stateful/operation.h"

namespace plan {
namespace {

using api::CanaryStep;
using api::ScalableApp;

constexpr const char* kWaitingForBalancers = "WaitingForBalancers";
constexpr const char* kBalancersText =
    "waiting until visitors pass through the load balancers, and each of them reaches a canary pod "
    "and answers the operator on port 8404";

std::string releaseCommand(const ScalableApp& app, const char* verb) {
    return std::string("kubectl scalableapp release ") + verb + " " + app.name + " -n " +
           app.namespace_;
}

void describeStart(const CanaryStatus& record, const CanaryEvidence& seen, base::WallTime now,
                   TierState& out) {
    out.doing = "StartingCanary";
    if (seen.readyPods < record.replicas) {
        out.progress = "starting " + record.image + ", " + countOf(seen.readyPods, record.replicas);
    } else if (now < seen.warmAt) {
        out.progress = "waiting for `web.warmUpSeconds`, until " + base::formatTime(seen.warmAt);
        sooner(out.requeueAfter, untilAfter(seen.warmAt, now));
    } else if (!seen.onlyCurrentPods) {
        out.progress = "waiting until the canary pods of an earlier release have stopped";
    } else {
        out.doing = kWaitingForBalancers;
        out.progress = kBalancersText;
    }
    out.cause = seen.cause;
}

void describeTest(const ScalableApp& app, const CanaryStatus& record, const CanaryEvidence& seen,
                  base::WallTime now, TierState& out) {
    out.doing = kTestingRelease;
    out.progress = std::to_string(record.percent) + " % of the visitors get " + record.image;
    const bool automatic = app.web.canary && app.web.canary->automatic;
    const bool overtime = automatic && now >= record.endsAt && record.isInDoubt();
    const auto endsAt = overtime ? record.endsAt + kLongestOvertime : record.endsAt;
    if (const auto judged = record.drawnAt() + kShortestDraw; now < judged) {
        sooner(out.requeueAfter, untilAfter(judged, now));
    }
    if (now < endsAt && now < record.shareUntil) {
        const auto end = base::formatTime(endsAt);
        out.progress +=
            " until " + end.substr(end.find('T') + 1) +
            (overtime ? " at the latest, because the result is still unclear: " : ": ") +
            countsText(record);
        sooner(out.requeueAfter, untilAfter(endsAt, now));
    } else if (now >= record.shareUntil || automatic) {
        out.doing = kWaitingForBalancers;
        out.progress = kBalancersText;
    } else {
        out.doing = kAwaitingPromotion;
        out.progress +=
            ": " + countsText(record) + "; to promote it: " + releaseCommand(app, "promote");
    }
    out.cause = seen.cause;
}

void describeWithdrawal(const ScalableApp& app, const CanaryStatus& record, TierState& out) {
    out.serving = false;
    out.doing = kReleaseWithdrawn;
    out.progress = record.message;
    out.cause = Cause{.reason = kReleaseWithdrawn,
                      .subject = record.image,
                      .detail = record.message,
                      .needsHelp = true,
                      .fix =
                          "the previous release serves; apply a corrected release or the "
                          "previous one, or test this one again" +
                          std::string(writesHere(app) ? ": " : " in the primary region: ") +
                          releaseCommand(app, "retry")};
}

void describeStep(const ScalableApp& app, const CanaryStatus& record, const CanaryEvidence& seen,
                  base::WallTime now, TierState& out) {
    if (record.step == CanaryStep::Waiting) {
        out.doing = "WaitingForMigration";
        out.progress = record.image + " is tested after its migration";
    } else if (record.step == CanaryStep::AwaitingRegion) {
        out.doing = kTestingRelease;
        out.progress = "waiting until the primary region has accepted " + record.image +
                       "; for a change of this region alone: " + releaseCommand(app, "promote");
    } else if (record.step == CanaryStep::Starting) {
        describeStart(record, seen, now, out);
        const auto deadline = record.since + std::chrono::seconds(app.progressDeadlineSeconds);
        if (deadline > now) {
            sooner(out.requeueAfter, untilAfter(deadline, now));
        }
    } else if (record.step == CanaryStep::Testing) {
        describeTest(app, record, seen, now, out);
    } else if (record.step == CanaryStep::Suspended) {
        out.doing = kTestingRelease;
        out.progress =
            "the test of " + record.image +
            " is suspended, and starts again after the maintenance; to roll it out untested: " +
            releaseCommand(app, "promote");
    } else if (record.isWithdrawn()) {
        describeWithdrawal(app, record, out);
    } else if (record.step == CanaryStep::Idle) {
        out.progress = "no release to test";
    } else {
        out.doing = record.step == CanaryStep::Promoting ? "PromotingRelease" : "";
        out.progress = record.image +
                       (record.step == CanaryStep::Skipped ? " was " : " was promoted: ") +
                       record.message;
    }
}

void addStepEvent(const CanaryStatus& record, const CanaryStatus& before, TierState& out) {
    if (record.step == before.step && record.release == before.release) {
        return;
    }
    // A withdrawn release needs no event here. It is reported as a problem, with its own event.
    std::string reason;
    if (record.step == CanaryStep::Testing) {
        reason = "CanaryStarted";
    } else if (record.step == CanaryStep::Promoting) {
        reason = record.reason == "Passed" ? "ReleasePromoted" : record.reason;
    } else if (record.step == CanaryStep::Suspended) {
        reason = "CanarySuspended";
    } else if (record.step == CanaryStep::Skipped) {
        reason = "CanarySkipped";
    } else {
        return;
    }
    out.events.push_back(
        {.reason = reason, .action = "Release", .note = "canary: " + out.progress});
}

}  // namespace

TierState canaryState(const ScalableApp& app, const Observed& observed) {
    using namespace std::chrono_literals;
    const auto seen = canaryEvidence(app, observed);
    const auto& before = *app.status.canary;
    const auto record = nextCanaryRecord(app, observed, seen);
    TierState out;
    out.serving = true;
    out.summary.canary = record;
    describeStep(app, record, seen, observed.now, out);
    if (record.step == CanaryStep::Waiting && needsRefusedServer(app, observed)) {
        out.doing = "RollingOut";
        out.progress = record.image + " is tested once the refused data tier is corrected";
    }
    if (out.doing.empty() && heldByCanary(app, observed)) {
        out.doing = "RollingOut";  // The rollout starts in the next reconcile.
    }
    // After a promotion or a revert, the load balancers need a moment to stop using the canary.
    if (out.doing.empty() && !seen.onlyCurrentPods &&
        (seen.shareInForce() || terminatingBalancerHasShare(observed))) {
        out.doing = kWaitingForBalancers;
        out.progress = "waiting until no visitor is sent to a canary pod of an earlier release";
        sooner(out.requeueAfter, kShareRenewal);
    }
    out.settled = out.doing.empty();
    addStepEvent(record, before, out);
    if (!out.settled && record.step != CanaryStep::Withdrawn && record.step != CanaryStep::Idle) {
        reportObserved(app,
                       {.kind = OperationKind::Release,
                        .set = app.name,
                        .step = api::word(record.step),
                        .message = record.image},
                       observed.now, out);
    }
    if (record.step != before.step) {
        sooner(out.requeueAfter, 100ms);
    }
    if (record.hasShare()) {
        const auto renewal = record.shareUntil - kShareLifetime + kShareRenewal;
        sooner(out.requeueAfter,
               untilAfter(renewal > observed.now ? renewal : observed.now + kShareRenewal,
                          observed.now));
    }
    if (!app.web.ports.empty()) {
        out.warnings.push_back({.reason = "PartiallyEnforced",
                                .message = "`web.canary` does not test `web.ports`: they stay on "
                                           "the previous release until the promotion"});
    }
    return out;
}

}  // namespace plan
