#include "cli/everyday/rollout_state.h"

#include <algorithm>

#include "api/object.h"
#include "api/release_entry.h"
#include "api/selection.h"
#include "cli/status/causes.h"
#include "plan/release/release_record.h"
#include "plan/tier.h"

namespace cli {
namespace {

using base::Json;
using base::textAt;

// Whether the root cause is in the pods of an earlier release, which run while the new one is held.
bool blamesEarlierRelease(const Json& app) {
    const auto tier = rootCauseOf(app).tier;
    const auto& release = lastReleaseOf(app);
    return release.contains("heldBy") && (tier == "web" || tier == "workers") &&
           base::viewAt(release, "/cause/tier") != tier;
}

bool changesOnlyPrograms(const Json& before, const Json& now) {
    static const api::Selection kOfRelease(
        [](const api::Field& field) { return field.traits.effect >= api::Effect::Release; });
    const auto rest = [](const Json& app) {
        auto out = Json::object();
        const auto spec = app.value("spec", Json::object());
        for (const auto& field : spec.items()) {
            if (!kOfRelease.reaches(field.key())) {
                out[field.key()] = field.value();
            }
        }
        return out;
    };
    return before.contains("spec") && base::sameJson(rest(before), rest(now));
}

}  // namespace

bool isCrash(const plan::Told& cause) {
    return cause.reason == "CrashLoopBackOff" || cause.reason == "OOMKilled" ||
           cause.reason == "RunContainerError";
}

bool isInRelease(const plan::Told& cause) {
    return cause.tier == "web" || cause.tier == "canary" || cause.tier == "workers" ||
           cause.tier == "migration" || cause.tier == "recreate";
}

bool imageIsRefused(const plan::Told& cause) {
    return cause.permanent.value_or(false);
}

const Json& lastReleaseOf(const Json& app) {
    static const Json kNone = Json::object();
    const auto& entries = base::arrayAt(app, "/status/web/releases");
    return entries.empty() ? kNone : entries.back();
}

plan::Told causeOfAttempt(const Json& app) {
    return blamesEarlierRelease(app)
               ? plan::causeInStatus(lastReleaseOf(app).value("cause", Json::object()))
               : rootCauseOf(app);
}

bool isOfServerLeftAlone(const Json& before, const Json& now, const plan::Told& cause) {
    const auto tier = std::ranges::find_if(
        plan::tiers(), [&](const plan::Tier& one) { return cause.tier == one.name; });
    const bool isNewRelease =
        base::intAt(lastReleaseOf(now), "/number") > base::intAt(lastReleaseOf(before), "/number");
    const bool awaitsMembers =
        std::ranges::any_of(base::arrayAt(now, "/status/sets"), [&](const Json& set) {
            return base::viewAt(set, "/tier") == cause.tier && set.contains("outdated");
        });
    return tier != plan::tiers().end() && tier->bindings != nullptr &&
           api::hasCondition(now, tier->condition) && changesOnlyPrograms(before, now) &&
           (isNewRelease || !awaitsMembers);
}

bool releaseServes(const Json& app) {
    return !api::releaseServedAt(lastReleaseOf(app)).empty() &&
           api::hasCondition(app, "WebReady") &&
           (api::conditionOf(app, "WorkersReady") == nullptr ||
            api::hasCondition(app, "WorkersReady"));
}

bool releaseIsHeld(const Json& app) {
    if (api::hasCondition(app, "Ready")) {
        return false;
    }
    // The status lists no release before the first web Deployment exists, which a migration delays.
    return lastReleaseOf(app).contains("heldBy") ||
           (base::at(app, "/spec/migration") != nullptr && !api::hasCondition(app, "Migrated"));
}

bool isSameCause(const plan::Told& one, const plan::Told& other) {
    return !one.reason.empty() && one.reason == other.reason && one.tier == other.tier &&
           one.pod == other.pod && (!one.pod.empty() || one.cause == other.cause);
}

bool deadlinePassedBefore(const Json& before, const Json& now) {
    const auto* then = api::conditionOf(before, "Stalled");
    const auto* stalled = api::conditionOf(now, "Stalled");
    return then != nullptr && stalled != nullptr &&
           base::viewAt(*stalled, "/reason") == "ProgressDeadlineExceeded" &&
           base::viewAt(*stalled, "/lastTransitionTime") ==
               base::viewAt(*then, "/lastTransitionTime");
}

int64_t deadlineSecondsOf(const Json& app) {
    return base::intAt(app, "/spec/progressDeadlineSeconds")
        .value_or(api::ScalableApp().progressDeadlineSeconds);
}

std::string prefixForDeadline(const Json& app) {
    const auto* stalled = api::conditionOf(app, "Stalled");
    return stalled != nullptr && base::viewAt(*stalled, "/reason") == "ProgressDeadlineExceeded"
               ? "no progress for " + std::to_string(deadlineSecondsOf(app)) +
                     " s (`progressDeadlineSeconds`): "
               : "";
}

std::string settingsChangedSince(const Json& written, const Json& now) {
    if (base::intAt(written, "/metadata/generation") == base::intAt(now, "/metadata/generation")) {
        return "";
    }
    const auto ours = api::parseScalableApp(written, api::UnknownFields::Ignore);
    const auto theirs = api::parseScalableApp(now, api::UnknownFields::Ignore);
    std::string out;
    if (ours && theirs) {
        for (const auto& name :
             plan::changedSettings(plan::releaseSettings(*ours), plan::releaseSettings(*theirs))) {
            out += (out.empty() ? "" : ", ") + name;
        }
    }
    return out;
}

RolloutState rolloutStateOf(const Json& app, const std::string& image) {
    using Step = RolloutState::Step;
    if (!image.empty() && base::viewAt(app, "/spec/web/image") != image) {
        return {Step::AwaitsImage,
                "without -f, nothing is applied: waiting until `web.image` is " + image};
    }
    const auto* ready = api::conditionOf(app, "Ready");
    if (ready == nullptr ||
        base::intAt(*ready, "/observedGeneration") != base::intAt(app, "/metadata/generation")) {
        return {Step::AwaitsOperator, "waiting for the operator"};
    }
    auto message = textAt(*ready, "/message");
    if (api::hasCondition(app, "Ready")) {
        return {Step::Serves, message};
    }
    for (const char* type : {"Reconciling", "Stalled"}) {
        if (const auto* own = api::conditionOf(app, type); own && blamesEarlierRelease(app)) {
            message = textAt(*own, "/message");
        }
    }
    const bool hasFailed = api::hasCondition(app, "Stalled") ||
                           base::viewAt(*ready, "/reason") == "Paused" ||
                           imageIsRefused(causeOfAttempt(app));
    return {hasFailed ? Step::Failed : Step::Running, message};
}

}  // namespace cli
