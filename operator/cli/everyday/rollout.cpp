#include "cli/everyday/rollout.h"

#include <algorithm>
#include <chrono>
#include <iostream>
#include <map>
#include <utility>

#include "api/object.h"
#include "api/pod.h"
#include "api/release_entry.h"
#include "cli/common/interrupt.h"
#include "cli/common/target.h"
#include "cli/everyday/rollout_report.h"
#include "cli/pods/logs_command.h"
#include "cli/status/causes.h"
#include "plan/common/children.h"
#include "plan/common/rollout.h"
#include "plan/failures.h"
#include "plan/release/candidate.h"
#include "plan/release/release_record.h"
#include "reconcile/resources.h"

namespace cli {
namespace {

using base::Json;
using base::textAt;

bool isCrash(const plan::Told& cause) {
    return cause.reason == "CrashLoopBackOff" || cause.reason == "OOMKilled" ||
           cause.reason == "RunContainerError";
}

// Of the web pods, the workers or the migration.
bool isInRelease(const plan::Told& cause) {
    return cause.tier == "web" || cause.tier == "canary" || cause.tier == "workers" ||
           cause.tier == "migration";
}

// The operator waits for its deadline, because the image may still be pushed.
bool imageIsRefused(const plan::Told& cause) {
    if (cause.permanent || cause.reason != "ImagePullBackOff") {
        return cause.permanent.value_or(false);
    }
    // Operators before 0.8 publish only the message.
    return std::ranges::any_of(plan::failures(), [&](const plan::Failure& failure) {
        return failure.permanent && plan::contains(cause.cause, failure.detail);
    });
}

const Json& lastReleaseOf(const Json& app) {
    static const Json kNone = Json::object();
    const auto& entries = base::arrayAt(app, "/status/web/releases");
    return entries.empty() ? kNone : entries.back();
}

// While a release is held, the web pods and workers are those of an earlier one.
bool blamesEarlierRelease(const Json& app) {
    const auto tier = rootCauseOf(app).tier;
    const auto& release = lastReleaseOf(app);
    return release.contains("heldBy") && (tier == "web" || tier == "workers") &&
           base::viewAt(release, "/cause/tier") != tier;
}

plan::Told causeOfAttempt(const Json& app) {
    return blamesEarlierRelease(app)
               ? plan::causeInStatus(lastReleaseOf(app).value("cause", Json::object()))
               : rootCauseOf(app);
}

bool changesOnlyPrograms(const Json& before, const Json& now) {
    const auto rest = [](const Json& app) {
        auto spec = app.value("spec", Json::object());
        for (const char* field : {"web", "workers", "jobs", "migration", "env", "envFrom"}) {
            spec.erase(field);
        }
        return spec;
    };
    return before.contains("spec") && base::sameJson(rest(before), rest(now));
}

// The server still serves, and no change waits for it: neither this one, nor one that is repeated.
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

// Operators before 0.8 do not publish `heldBy`.
bool releaseIsHeld(const Json& app) {
    if (api::hasCondition(app, "Ready")) {
        return false;
    }
    const auto step = base::viewAt(app, "/status/canary/step");
    return lastReleaseOf(app).contains("heldBy") ||
           (base::at(app, "/spec/migration") != nullptr && !api::hasCondition(app, "Migrated")) ||
           (base::at(app, "/spec/web/canary") != nullptr && !step.empty() &&
            step != plan::canary_step::kIdle && !plan::canary_step::isAccepted(step));
}

// A cause without a pod has the time when it began in its text.
bool isSameCause(const plan::Told& one, const plan::Told& other) {
    return !one.reason.empty() && one.reason == other.reason && one.tier == other.tier &&
           one.pod == other.pod && (!one.pod.empty() || one.cause == other.cause);
}

// A restart leaves the generation, so a deadline that has passed stays in the status until Ready.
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

// The names of the settings, and no values.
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

// The pods of a release that has failed stay until the Deployment's controller has made new ones.
void keepNewestRevision(const Json& deployment, std::vector<Json>& pods) {
    if (pods.empty() || plan::countAt(&deployment, "/status/updatedReplicas") == 0 ||
        plan::countAt(&deployment, "/status/observedGeneration") <
            plan::countAt(&deployment, "/metadata/generation")) {
        pods.clear();
        return;
    }
    const auto newest = std::ranges::max_element(
        pods, {}, [](const Json& pod) { return textAt(pod, "/metadata/creationTimestamp"); });
    const std::string owner(api::controllerOf(*newest).name);
    std::erase_if(pods, [&](const Json& pod) { return api::controllerOf(pod).name != owner; });
}

class RolloutFollower {
  public:
    RolloutFollower(const NamedApp& app, const RolloutGoal& goal)
        : app_(app), goal_(goal), before_(goal.before ? *goal.before : app.json) {}

    int follow() {
        do {
            const auto now = app_.again();
            if (!now && !now.error().transient()) {
                return complainOfApp(app_.key, now.error());
            }
            if (!now) {
                show(now.error().str() + ": retrying");
            } else if (const auto code = judge((*now)->json())) {
                return *code;
            }
            if (waited() >= std::chrono::seconds(goal_.timeoutSeconds)) {
                last_.prefix =
                    "not done after " + std::to_string(goal_.timeoutSeconds) + " s (--timeout): ";
                return fail();
            }
        } while (sleepUnlessInterrupted(std::chrono::seconds(1)));
        return complain(hadImage_ || goal_.written || goal_.image.empty()
                            ? "the rollout goes on; to watch it: kubectl scalableapp status " +
                                  app_.key.name + " -n " + app_.key.namespace_ + " -w"
                            : "nothing was applied, and nothing is rolling out",
                        exitCodeOfInterrupt());
    }

  private:
    using Step = RolloutState::Step;

    // The status may describe the pods from before a restart for a moment.
    static constexpr int kPollsUntilFailure = 3;
    static constexpr int64_t kMostRestarts = 2;
    // The kubelet looks for a missing Secret every 10 to 15 s.
    static constexpr std::chrono::seconds kShortestRetry{20};
    static constexpr std::chrono::seconds kLongestBackOff{320};

    std::optional<int> judge(const Json& now) {
        const auto state = rolloutStateOf(now, goal_.image);
        if (const auto why = whyOvertaken(now, state); !why.empty()) {
            return complain(why, kFailed);
        }
        hadImage_ = state.step != Step::AwaitsImage;
        if (!hadImage_ || state.step == Step::AwaitsOperator) {
            last_ = {.message = state.message};
            show(state.message);
            return std::nullopt;
        }
        showMigration(now);
        if (const auto restarted = restartOnceApplied(now); !restarted) {
            return complain(restarted.error().message, kFailed);
        }
        const auto cause = causeOfAttempt(now);
        const bool isOthers =
            goal_.image.empty()
                ? releaseIsHeld(now) || isSameCause(cause, earlier_) || cause.reason == "Paused"
                : (isSameCause(cause, earlier_) || state.step == Step::Failed ||
                   lastReleaseOf(now).contains("cause")) &&
                      isOfServerLeftAlone(before_, now, cause);
        if (state.step != Step::Serves && !isOthers) {
            return judgeCause(now, {.message = state.message, .cause = cause},
                              state.step == Step::Failed);
        }
        // `Ready` and `Stalled` are then about the server, and say nothing of the release.
        if (isOthers && !goal_.image.empty()) {
            if (lastReleaseOf(now).contains("heldBy")) {
                return judgeHeldRelease(now);
            }
            watchEveryDeployment();
            if (!releaseServes(now) && !unfinishedDeployment()) {
                return judgeCause(now, {.message = "waiting for the release to roll out"}, false);
            }
        }
        const auto unfinished = unfinishedDeployment();
        if (!unfinished && !awaitsConfig_) {
            // Only the end of the rollout shows which of the earlier pods stay.
            if (goal_.config != nullptr && goal_.config->hasDocuments() && !checkedConfigAgain_) {
                checkedConfigAgain_ = true;
                awaitsConfig_ = true;
                return std::nullopt;
            }
            reportRollout(app_, before_, now, !goal_.image.empty());
            return kOk;
        }
        // A hold has just ended, and the next poll shows whether the operator restarts pods.
        if (!unfinished && !held_ && !goal_.config->awaitsOperator(now)) {
            return std::nullopt;
        }
        return unfinished ? judgePods(now, *unfinished)
                          : judgeCause(now, {.message = "waiting for the operator to restart pods"},
                                       false);
    }

    std::optional<int> judgeHeldRelease(const Json& now) {
        const auto& release = lastReleaseOf(now);
        const auto cause = plan::causeInStatus(release.value("cause", Json::object()));
        const auto outcome = base::viewAt(release, "/outcome");
        return judgeCause(
            now,
            {.message = cause.reason.empty()
                            ? "the release is held by: " + textAt(release, "/heldBy")
                            : cause.cause + (cause.fix.empty() ? "" : "; " + cause.fix),
             .cause = cause},
            outcome == "MigrationFailed" || outcome == "Withdrawn" || imageIsRefused(cause));
    }

    void watchEveryDeployment() {
        for (const auto& one : programDeployments(app_.client, app_.key).valueOr({})) {
            if (auto name = textAt(one, "/metadata/name");
                std::ranges::count(deployments_, name) == 0) {
                deployments_.push_back(std::move(name));
            }
        }
    }

    std::string whyOvertaken(const Json& now, const RolloutState& state) const {
        if (api::isDeleting(now)) {
            return app_.key.name + " is being deleted";
        }
        if (state.step == Step::AwaitsImage && (hadImage_ || goal_.written)) {
            return "another deployment has changed the image to " + textAt(now, "/spec/web/image");
        }
        const auto changed = goal_.written ? settingsChangedSince(*goal_.written, now) : "";
        return changed.empty() ? "" : "another deployment has changed " + changed;
    }

    // When a hold ends, the Deployments get the release one plan after the status says so.
    base::Status restartOnceApplied(const Json& now) {
        const bool wasHeld = std::exchange(held_, releaseIsHeld(now));
        if (!awaitsConfig_ || held_ || wasHeld || goal_.config->awaitsOperator(now)) {
            return {};
        }
        awaitsConfig_ = false;
        const auto more = goal_.config->restartReaders(now);
        if (!more) {
            return base::failWith(more.error());
        }
        deployments_.insert(deployments_.end(), more->begin(), more->end());
        return {};
    }

    // The status names one cause, which may be another one or older than the restart.
    std::optional<int> judgePods(const Json& now, const Json& deployment) {
        const auto selector = selectorOfPods(deployment);
        auto pods = selector.empty() ? std::vector<Json>()
                                     : podsOf(app_.client, app_.key, selector).valueOr({});
        if (!goal_.image.empty()) {
            keepNewestRevision(deployment, pods);
        }
        const std::string tier(plan::tierOf(deployment));
        for (const auto& pod : pods) {
            auto cause = api::isDeleting(pod) ? std::nullopt : plan::causeOfPod(pod);
            if (cause && !cause->starting) {
                cause->pod = textAt(pod, "/metadata/name");
                const auto told = cause->told(tier);
                return judgeCause(
                    now, {.message = cause->text(tier), .cause = told},
                    cause->needsHelp || imageIsRefused(told) || hasMissedDeadline(deployment));
            }
        }
        return judgeCause(
            now, {.message = "waiting for the new pods of " + textAt(deployment, "/metadata/name")},
            hasMissedDeadline(deployment));
    }

    bool hasMissedDeadline(const Json& deployment) const {
        const auto* progress = api::conditionOf(deployment, "Progressing");
        return progress != nullptr &&
               base::viewAt(*progress, "/reason") == "ProgressDeadlineExceeded" &&
               waited() >= kShortestRetry;
    }

    std::optional<int> judgeCause(const Json& now, RolloutFailure seen, bool hasFailed) {
        last_ = std::move(seen);
        const auto& cause = last_.cause;
        last_.isEarlier = isSameCause(cause, earlier_);
        if (keepsCrashing(cause, last_.isEarlier)) {
            last_.isEarlier = false;
            return fail();
        }
        if (hasFailed && waited() >= patience(now)) {
            last_.isEarlier = last_.isEarlier && cause.pod.empty();
            last_.prefix = isOfServerLeftAlone(before_, now, rootCauseOf(now)) && isInRelease(cause)
                               ? ""
                               : prefixForDeadline(now);
            return ++failedPolls_ < kPollsUntilFailure ? std::nullopt : std::optional(fail());
        }
        failedPolls_ = 0;
        // The whole cause is printed once, at the end.
        if (last_.isEarlier && (hasFailed || isCrash(cause))) {
            show(cause.tier + ": had failed before this command; waiting for the next attempt");
        } else if (isCrash(cause) && isInRelease(cause)) {
            show(cause.tier + ": a container has ended; waiting for its restart");
        } else {
            show(last_.message);
        }
        return std::nullopt;
    }

    // A failure from before the command may have had its remedy, which shows only at the next attempt.
    std::chrono::seconds patience(const Json& now) const {
        const auto& cause = last_.cause;
        const std::chrono::seconds deadline(deadlineSecondsOf(now));
        if (!last_.isEarlier) {
            return deadlinePassedBefore(before_, now) && !imageIsRefused(cause)
                       ? deadline
                       : std::chrono::seconds(0);
        }
        if (cause.pod.empty()) {
            const bool changed = !goal_.deletedJobs.empty() || !deployments_.empty() ||
                                 base::intAt(before_, "/metadata/generation") !=
                                     base::intAt(now, "/metadata/generation");
            return changed ? kShortestRetry : std::chrono::seconds(0);
        }
        if (isCrash(cause)) {
            return std::max(deadline, kLongestBackOff);
        }
        return cause.reason == "CreateContainerConfigError" ? kShortestRetry : backOffOf(cause.pod);
    }

    // The kubelet doubles its pause, which therefore is about as long as the pod has failed.
    std::chrono::seconds backOffOf(const std::string& name) const {
        const auto pod = app_.client.get(podType(), {app_.key.namespace_, name}, {});
        base::WallTime created;
        if (!pod ||
            !base::parseTime(textAt((*pod)->json(), "/metadata/creationTimestamp"), created)) {
            return kShortestRetry;
        }
        const auto age = std::chrono::duration_cast<std::chrono::seconds>(
            base::systemClock().wall() - created - waited());
        return std::clamp(age + kShortestRetry, kShortestRetry, kLongestBackOff);
    }

    void show(const std::string& message) {
        if (message != shown_) {
            std::cout << message << '\n';
            shown_ = message;
        }
        std::cout << std::flush;
    }

    // Only the log of a migration that this command has seen unfinished, or that is newer than it.
    void showMigration(const Json& now) {
        const auto job = textAt(now, "/status/migration/job");
        const auto* migrated = api::conditionOf(now, "Migrated");
        if (goal_.image.empty() || job.empty() || migrated == nullptr ||
            isSameCause(causeOfAttempt(now), earlier_)) {
            return;
        }
        const bool runs = !api::hasCondition(now, "Migrated");
        if (runs || migrationRan_ || (job != job_ && hasEndedSinceStart(job))) {
            // The pods of a failed attempt have the same Job name, and go only a moment later.
            auto selector = "batch.kubernetes.io/job-name=" + job;
            for (const auto& uid : goal_.deletedJobs) {
                selector += ",batch.kubernetes.io/controller-uid!=" + uid;
            }
            printNewLogLines(app_, selector, printed_);
        }
        migrationRan_ = runs;
        job_ = job;
    }

    // A return to an earlier release finds that release's completed Job.
    bool hasEndedSinceStart(const std::string& name) const {
        const auto job = app_.client.get(*reconcile::childType("batch/v1", "Job"),
                                         {app_.key.namespace_, name}, {});
        base::WallTime ended;
        return job && base::parseTime(textAt((*job)->json(), "/status/completionTime"), ended) &&
               ended + waited() + std::chrono::seconds(2) >= base::systemClock().wall();
    }

    // Restarts count only while the pod is the cause: before that it may have lacked its database.
    bool keepsCrashing(const plan::Told& cause, bool isEarlier) {
        if (!isInRelease(cause)) {
            restarts_.clear();
            return false;
        }
        if (cause.pod.empty()) {
            return false;
        }
        const auto found = app_.client.get(podType(), {app_.key.namespace_, cause.pod}, {});
        if (!found) {
            return false;
        }
        const auto pod = (*found)->json();
        const auto status = cause.container.empty() ? api::mainContainerStatus(pod)
                                                    : api::containerStatus(pod, cause.container);
        const auto more =
            status.restarts - restarts_.try_emplace(cause.pod, status.restarts).first->second;
        // The pause of a pod that has failed for long is five minutes, so one attempt has to do.
        return more >= kMostRestarts || (isEarlier && more > 0 && !status.running);
    }

    // One that cannot be read counts as unfinished, and has only its name.
    std::optional<Json> unfinishedDeployment() const {
        for (const auto& name : deployments_) {
            const auto found = app_.client.get(*reconcile::childType("apps/v1", "Deployment"),
                                               {app_.key.namespace_, name}, {});
            if (!found && !found.error().is(kube::ErrorKind::NotFound)) {
                return Json{{"metadata", {{"name", name + " (" + found.error().str() + ")"}}}};
            }
            if (auto one = found ? (*found)->json() : Json();
                found && !plan::hasRolledOutTo(one, plan::countAt(&one, "/spec/replicas"))) {
                return one;
            }
        }
        return std::nullopt;
    }

    std::chrono::seconds waited() const {
        return std::chrono::floor<std::chrono::seconds>(std::chrono::steady_clock::now() - began_);
    }

    int fail() {
        last_.wasShown = last_.message == shown_;
        last_.migrationLogWasShown = std::ranges::any_of(
            printed_, [](const auto& container) { return container.second != base::WallTime(); });
        return reportRolloutFailure(app_, last_);
    }

    const NamedApp& app_;
    const RolloutGoal& goal_;
    const Json& before_;
    const plan::Told earlier_ = rootCauseOf(before_);
    const std::chrono::steady_clock::time_point began_ = std::chrono::steady_clock::now();
    std::vector<std::string> deployments_ = goal_.deployments;
    bool hadImage_ = false;
    bool held_ = false;
    bool awaitsConfig_ = goal_.config != nullptr;
    bool checkedConfigAgain_ = false;
    int failedPolls_ = 0;
    RolloutFailure last_;
    std::string shown_;
    std::string job_;
    bool migrationRan_ = false;
    std::map<std::string, base::WallTime> printed_;
    std::map<std::string, int64_t> restarts_;
};

}  // namespace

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

int followRollout(const NamedApp& app, const RolloutGoal& goal) {
    catchInterrupts();
    return RolloutFollower(app, goal).follow();
}

int followEdit(const Globals& globals, const NamedApp& app, const Json& written,
               int timeoutSeconds) {
    std::cout.flush();
    auto* const standardOutput = std::cout.rdbuf();
    if (globals.output != "text") {
        std::cout.rdbuf(std::cerr.rdbuf());
    }
    // The end of a hold also lets the operator restart pods for a ConfigMap that changed meanwhile.
    ConfigChanges config(app.client, app.key, {});
    const int code = followRollout(app, {.image = textAt(written, "/spec/web/image"),
                                         .timeoutSeconds = timeoutSeconds,
                                         .written = std::make_optional<Json>(written),
                                         .config = &config});
    std::cout.rdbuf(standardOutput);
    return code;
}

}  // namespace cli
