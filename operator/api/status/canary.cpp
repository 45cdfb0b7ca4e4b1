#include "api/status/canary.h"

namespace api {

VisitorCounts& VisitorCounts::operator+=(const VisitorCounts& more) {
    visitors += more.visitors;
    failed += more.failed;
    slow += more.slow;
    rejected += more.rejected;
    waiting += more.waiting;
    return *this;
}

void VisitorCounts::declare(StatusFields& f) {
    f.number("visitors", visitors, kCount, "Number of visitors.");
    f.number("failed", failed, kCount, "Those with an error.");
    f.number("slow", slow, kCount, "Those with a slow response.");
    f.nonZero("rejected", rejected, kCount, "Those with a 4xx.");
}

bool CanaryStatus::isAccepted() const {
    return step == CanaryStep::Promoting || step == CanaryStep::Promoted ||
           step == CanaryStep::Skipped;
}

bool CanaryStatus::isWithdrawn() const {
    return step == CanaryStep::Withdrawing || step == CanaryStep::Withdrawn;
}

bool CanaryStatus::isParked() const {
    return isWithdrawn() || step == CanaryStep::Suspended || step == CanaryStep::AwaitingRegion;
}

bool CanaryStatus::hasShare() const {
    return (step == CanaryStep::Testing || step == CanaryStep::Promoting) &&
           shareUntil != base::WallTime();
}

void CanaryStatus::declare(StatusFields& f) {
    f.word("step", step,
           "`Idle`, `Waiting`, `AwaitingRegion`, `Starting`, `Testing`, `Suspended`, `Promoting`, "
           "`Promoted`, `Skipped`, `Withdrawing` or `Withdrawn`.",
           StatusText{63});
    f.text("release", release, {63}, "Digest of its image, command, arguments and environment.");
    f.text("image", image, {512}, "Its image.");
    f.text("reason", reason, {63}, "Reason of the decision, in one word.");
    f.text("message", message, {1024}, "The decision in words.");
    f.time("since", since, "When the step began.");
    f.nonZero("replicas", replicas, kSmallCount, "Desired canary pods.");
    f.nonZero("interruptions", interruptions, kSmallCount, "How often they all became unready.");
    f.nonZero("percent", percent, kSmallCount, "Share of visitors in the test.");
    f.time("startedAt", startedAt, "When the test began.");
    f.time("endsAt", endsAt, "When it ends.");
    f.time("shareUntil", shareUntil, "When the share expires unless the operator renews it.");
    f.time("redrawnAt", redrawnAt, "When the last draw began.");
    f.time("unansweredSince", unansweredSince, "Since when it awaits responses.");
    f.word("doubt", doubt, "`BadDraw` or `Inconclusive`.", StatusText{63});
    f.object("new", ofNew, "Visitors of the new release.");
    f.object("old", ofOld, "Visitors of the old release.");
    f.text("stableRelease", stableRelease, {63},
           "The last release that was rolled out completely.");
    f.text("previousRelease", previousRelease, {63}, "The one before it.");
}

}  // namespace api
