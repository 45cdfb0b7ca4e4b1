#include "cli/everyday/rollout.h"

#include <algorithm>
#include <chrono>
#include <iostream>
#include <map>
#include <optional>

#include "api/object.h"
#include "api/pod.h"
#include "cli/common/interrupt.h"
#include "cli/common/target.h"
#include "cli/pods/logs_command.h"
#include "cli/status/status_reader.h"
#include "plan/common/rollout.h"
#include "reconcile/resources.h"

namespace cli {
namespace {

using base::Json;
using base::textAt;

// Of the web pods, the workers or the migration.
bool causeIsInRelease(const Json& app) {
    const auto tier = base::viewAt(app, "/status/rootCause/tier");
    return tier == "web" || tier == "canary" || tier == "workers" || tier == "migration";
}

// The operator waits for its deadline, because the image may still be pushed.
bool imageIsRefused(const Json& app) {
    const auto message = base::viewAt(app, "/status/rootCause/message");
    return causeIsInRelease(app) &&
           base::viewAt(app, "/status/rootCause/reason") == "ImagePullBackOff" &&
           (message.find("not found") != std::string::npos ||
            message.find("access denied") != std::string::npos);
}

class RolloutFollower {
  public:
    RolloutFollower(const NamedApp& app, const RolloutGoal& goal) : app_(app), goal_(goal) {}

    int follow() {
        const auto until =
            std::chrono::steady_clock::now() + std::chrono::seconds(goal_.timeoutSeconds);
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
            if (std::chrono::steady_clock::now() >= until) {
                return fail("not done after " + std::to_string(goal_.timeoutSeconds) +
                            " s (--timeout): " + shown_);
            }
        } while (sleepUnlessInterrupted(std::chrono::seconds(1)));
        return complain("the rollout goes on; to watch it: " + statusCommandLine() + " -w",
                        exitCodeOfInterrupt());
    }

  private:
    using Step = RolloutState::Step;

    // The status may describe the pods from before a restart for a moment.
    static constexpr int kPollsUntilFailure = 3;
    static constexpr int64_t kMostRestarts = 2;

    std::optional<int> judge(const Json& now) {
        const auto state = rolloutStateOf(now, goal_.image);
        if (state.step == Step::AwaitsImage && hadImage_) {
            return fail("another deployment has changed the image to " +
                        textAt(now, "/spec/web/image"));
        }
        hadImage_ = state.step != Step::AwaitsImage;
        const bool isCurrent = hadImage_ && state.step != Step::AwaitsOperator;
        if (isCurrent) {
            showMigration(now);
        }
        if (state.step == Step::Serves) {
            if (!deploymentsHaveRolledOut()) {
                return std::nullopt;
            }
            std::cout << app_.key.name << " is Ready with " << textAt(now, "/spec/web/image")
                      << " (" << state.message << ")\n";
            return kOk;
        }
        if (state.step == Step::Failed) {
            return ++failedPolls_ < kPollsUntilFailure ? std::nullopt
                                                       : std::optional(fail(state.message));
        }
        failedPolls_ = 0;
        show(state.message);
        return isCurrent && keepsCrashing(now) ? std::optional(fail(state.message)) : std::nullopt;
    }

    void show(const std::string& message) {
        if (message != shown_) {
            std::cout << message << '\n';
            shown_ = message;
        }
        std::cout << std::flush;
    }

    // Not the log of a migration that had ended before.
    void showMigration(const Json& now) {
        const auto job = textAt(now, "/status/migration/job");
        const bool runs = !api::hasCondition(now, "Migrated");
        if (!job.empty() && (runs || migrationRan_ || job != job_)) {
            printNewLogLines(app_, "batch.kubernetes.io/job-name=" + job, printed_);
        }
        migrationRan_ = runs;
        job_ = job;
    }

    // Restarts count only while the pod is the root cause: before that it may have lacked its database.
    bool keepsCrashing(const Json& now) {
        const auto name = textAt(now, "/status/rootCause/pod");
        if (!causeIsInRelease(now)) {
            restarts_.clear();
        } else if (!name.empty()) {
            if (const auto pod = app_.client.get(podType(), {app_.key.namespace_, name}, {})) {
                const auto count = api::mainContainerStatus((*pod)->json()).restarts;
                return count - restarts_.try_emplace(name, count).first->second >= kMostRestarts;
            }
        }
        return false;
    }

    bool deploymentsHaveRolledOut() const {
        return std::ranges::all_of(goal_.deployments, [&](const std::string& name) {
            const auto found = app_.client.get(*reconcile::childType("apps/v1", "Deployment"),
                                               {app_.key.namespace_, name}, {});
            if (!found) {
                return found.error().is(kube::ErrorKind::NotFound);
            }
            const auto deployment = (*found)->json();
            return plan::hasRolledOutTo(deployment, plan::countAt(&deployment, "/spec/replicas"));
        });
    }

    std::string statusCommandLine() const {
        return "kubectl scalableapp status " + app_.key.name + " -n " + app_.key.namespace_;
    }

    // The first paragraph of `status` has the root cause, the last log line and the next command.
    int fail(const std::string& message) const {
        if (const auto seen = StatusReader(app_.client, app_.key).read()) {
            const auto status = text(seen->view, base::systemClock().wall(), false);
            std::cout << '\n' << status.substr(0, status.find("\n\n")) << '\n' << std::flush;
        }
        return complain(message + "; for more: " + statusCommandLine(), kFailed);
    }

    const NamedApp& app_;
    const RolloutGoal& goal_;
    bool hadImage_ = false;
    int failedPolls_ = 0;
    std::string shown_;
    std::string job_ = textAt(app_.json, "/status/migration/job");
    bool migrationRan_ = false;
    std::map<std::string, base::WallTime> printed_;
    std::map<std::string, int64_t> restarts_;
};

}  // namespace

RolloutState rolloutStateOf(const Json& app, const std::string& image) {
    using Step = RolloutState::Step;
    if (!image.empty() && base::viewAt(app, "/spec/web/image") != image) {
        return {Step::AwaitsImage, "waiting until `web.image` is " + image};
    }
    const auto* ready = api::conditionOf(app, "Ready");
    if (ready == nullptr ||
        base::intAt(*ready, "/observedGeneration") != base::intAt(app, "/metadata/generation")) {
        return {Step::AwaitsOperator, "waiting for the operator"};
    }
    const auto message = textAt(*ready, "/message");
    if (api::hasCondition(app, "Ready")) {
        return {Step::Serves, message};
    }
    const bool hasFailed = api::hasCondition(app, "Stalled") ||
                           base::viewAt(*ready, "/reason") == "Paused" || imageIsRefused(app);
    return {hasFailed ? Step::Failed : Step::Running, message};
}

int followRollout(const NamedApp& app, const RolloutGoal& goal) {
    catchInterrupts();
    return RolloutFollower(app, goal).follow();
}

}  // namespace cli
