#include "cli/everyday/rollout.h"

#include <algorithm>
#include <chrono>
#include <iostream>
#include <map>
#include <utility>

#include "api/object.h"
#include "api/pod.h"
#include "cli/common/interrupt.h"
#include "cli/common/target.h"
#include "cli/everyday/rollout_report.h"
#include "cli/pods/logs_command.h"
#include "cli/status/causes.h"
#include "plan/common/children.h"
#include "plan/common/rollout.h"
#include "reconcile/resources.h"

namespace cli {
namespace {

using base::Json;
using base::textAt;

// Reduces `pods` to those of the Deployment's newest revision. The pods of a failed release stay
// until the Deployment controller has created new ones.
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
            if (!now && now.error().is(kube::ErrorKind::Forbidden)) {
                return complain(cannotFollow(goal_.changed, now.error()), kFailed);
            }
            if (!now && !now.error().transient()) {
                return complainOfApp(app_.key, now.error());
            }
            if (!now) {
                show(now.error().str() + ": retrying");
            } else if (const auto code = judge((*now)->json())) {
                return *code;
            }
            if (forbidden_) {
                return complain(cannotFollow(goal_.changed, *forbidden_), kFailed);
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

    // A failure must last this many polls, because the status may briefly describe the replaced
    // pods.
    static constexpr int kPollsUntilFailure = 3;
    static constexpr int64_t kMostRestarts = 2;
    // The shortest wait for a retry. The kubelet looks for a missing Secret every 10 to 15 s.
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
        // If an unrelated server has failed, `Ready` and `Stalled` describe that server, not the
        // release.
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
        if (forbidden_) {
            return std::nullopt;
        }
        if (!unfinished && !awaitsConfig_) {
            // The config is checked once more, because only the rollout's end shows which old pods
            // stay.
            if (goal_.config != nullptr && goal_.config->hasDocuments() && !checkedConfigAgain_) {
                checkedConfigAgain_ = true;
                awaitsConfig_ = true;
                return std::nullopt;
            }
            if (awaitsShardCheck(now)) {
                show("waiting for the check of the shards' schema");
                return std::nullopt;
            }
            reportRollout(app_, before_, now, !goal_.image.empty());
            return kOk;
        }
        // The release was held until just now. The next poll shows whether the operator restarts
        // pods.
        if (!unfinished && !held_ && !goal_.config->awaitsOperator(now)) {
            return std::nullopt;
        }
        return unfinished ? judgePods(now, *unfinished)
                          : judgeCause(now, {.message = "waiting for the operator to restart pods"},
                                       false);
    }

    // Whether to keep waiting for the check of the shards' schema. The release already serves, so
    // this wait ends before --timeout would fail the command.
    bool awaitsShardCheck(const Json& now) {
        constexpr std::chrono::seconds kLongestWait{60};
        constexpr std::chrono::seconds kReserve{5};
        if (base::boolAt(now, "/status/sharding/checking") != true) {
            return false;
        }
        if (shardCheckEnds_ == std::chrono::seconds::max()) {
            shardCheckEnds_ = std::min(waited() + kLongestWait,
                                       std::chrono::seconds(goal_.timeoutSeconds) - kReserve);
        }
        return waited() < shardCheckEnds_;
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

    // Records a 403, which ends the wait after this poll because retrying cannot help.
    void noteIfForbidden(const kube::ApiError& error) {
        if (error.is(kube::ErrorKind::Forbidden)) {
            forbidden_ = error;
        }
    }

    void watchEveryDeployment() {
        const auto found = programDeployments(app_.client, app_.key);
        if (!found) {
            noteIfForbidden(found.error());
        }
        for (const auto& one : found.valueOr({})) {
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

    // Restarts the pods with outdated config once the release is applied. After a hold ends, the
    // Deployments get the release one reconcile later than the status shows.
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

    // Looks for a failure in the Deployment's pods. The status names only one cause, which may be
    // unrelated or older than the restart, but it is the fallback if the user may not list pods.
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
        // Progress lines stay short, because the whole cause is printed once at the end.
        if (last_.isEarlier && (hasFailed || isCrash(cause))) {
            show(cause.tier + ": had failed before this command; waiting for the next attempt");
        } else if (isCrash(cause) && isInRelease(cause)) {
            show(cause.tier + ": a container has ended; waiting for its restart");
        } else {
            show(last_.message);
        }
        return std::nullopt;
    }

    // Returns how long to wait before accepting a failure. A failure from before the command may
    // already be fixed, which shows only at the next attempt.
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

    // Estimates a pod's back-off. The kubelet doubles the delay, so it is about as long as the
    // pod's age.
    std::chrono::seconds backOffOf(const std::string& name) const {
        const auto pod = listOrGet(app_.client, podType(), {app_.key.namespace_, name});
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

    // Prints new log lines of a migration that this command saw running, or that ended after it
    // began.
    void showMigration(const Json& now) {
        const auto job = textAt(now, "/status/migration/job");
        const auto* migrated = api::conditionOf(now, "Migrated");
        if (goal_.image.empty() || job.empty() || migrated == nullptr ||
            isSameCause(causeOfAttempt(now), earlier_)) {
            return;
        }
        const bool runs = !api::hasCondition(now, "Migrated");
        if (runs || migrationRan_ || (job != job_ && hasEndedSinceStart(job))) {
            // The pods of a failed attempt are excluded. They have the same Job name and remain
            // briefly.
            auto selector = "batch.kubernetes.io/job-name=" + job;
            for (const auto& uid : goal_.deletedJobs) {
                selector += ",batch.kubernetes.io/controller-uid!=" + uid;
            }
            printNewLogLines(app_, selector, printed_);
        }
        migrationRan_ = runs;
        job_ = job;
    }

    // Whether the Job completed after this command began. A rollback finds an old, completed Job.
    bool hasEndedSinceStart(const std::string& name) const {
        const auto job = listOrGet(app_.client, *reconcile::childType("batch/v1", "Job"),
                                   {app_.key.namespace_, name});
        base::WallTime ended;
        return job && base::parseTime(textAt((*job)->json(), "/status/completionTime"), ended) &&
               ended + waited() + std::chrono::seconds(2) >= base::systemClock().wall();
    }

    // Whether the cause's pod has restarted too often. Restarts count only while that pod is the
    // cause, because it may have lacked its database before.
    bool keepsCrashing(const plan::Told& cause, bool isEarlier) {
        if (!isInRelease(cause)) {
            restarts_.clear();
            return false;
        }
        if (cause.pod.empty()) {
            return false;
        }
        const auto found = listOrGet(app_.client, podType(), {app_.key.namespace_, cause.pod});
        if (!found) {
            // A 403 matters only for a crash. For a pod that is just starting, the status is
            // enough.
            if (isCrash(cause)) {
                noteIfForbidden(found.error());
            }
            return false;
        }
        const auto pod = (*found)->json();
        const auto status = cause.container.empty() ? api::mainContainerStatus(pod)
                                                    : api::containerStatus(pod, cause.container);
        const auto more =
            status.restarts - restarts_.try_emplace(cause.pod, status.restarts).first->second;
        // A pod that has failed for long has a five-minute back-off, so one more failure is enough.
        return more >= kMostRestarts || (isEarlier && more > 0 && !status.running);
    }

    // Returns the first Deployment that is still rolling out. An unreadable Deployment counts as
    // unfinished, and is returned with only a name.
    std::optional<Json> unfinishedDeployment() {
        for (const auto& name : deployments_) {
            const auto found =
                listOrGet(app_.client, *reconcile::childType("apps/v1", "Deployment"),
                          {app_.key.namespace_, name});
            if (!found && !found.error().is(kube::ErrorKind::NotFound)) {
                noteIfForbidden(found.error());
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
        const int code = reportRolloutFailure(app_, last_);
        return goal_.adviceAfterFailure.empty() ? code : complain(goal_.adviceAfterFailure, code);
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
    std::optional<kube::ApiError> forbidden_;
    RolloutFailure last_;
    std::string shown_;
    std::string job_;
    bool migrationRan_ = false;
    std::map<std::string, base::WallTime> printed_;
    std::map<std::string, int64_t> restarts_;
    std::chrono::seconds shardCheckEnds_ = std::chrono::seconds::max();
};

}  // namespace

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
    // When a held release proceeds, the operator also restarts pods for ConfigMaps that changed.
    ConfigChanges config(app.client, app.key, {});
    const int code = followRollout(app, {.image = textAt(written, "/spec/web/image"),
                                         .timeoutSeconds = timeoutSeconds,
                                         .written = std::make_optional<Json>(written),
                                         .config = &config});
    std::cout.rdbuf(standardOutput);
    return code;
}

}  // namespace cli
