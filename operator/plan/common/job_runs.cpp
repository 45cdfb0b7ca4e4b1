#include "plan/common/job_runs.h"

#include <algorithm>

#include "api/object.h"
#include "api/pod.h"
#include "plan/common/children.h"
#include "plan/common/log_excerpt.h"
#include "plan/common/rollout.h"
#include "plan/root_cause.h"

namespace plan {
namespace {

using base::Json;
using base::textAt;

std::vector<const Json*> newestFirst(std::vector<const Json*> objects) {
    std::ranges::stable_sort(objects, [](const Json* a, const Json* b) {
        return textAt(*a, "/metadata/creationTimestamp") >
               textAt(*b, "/metadata/creationTimestamp");
    });
    return objects;
}

std::vector<const Json*> allPodsOf(const Json& job, const Observed& observed) {
    auto out = childrenOf(observed, tierOf(job));
    std::erase_if(out, [&](const Json* child) {
        return textAt(*child, "/kind") != "Pod" || !api::isControlledBy(*child, job);
    });
    return newestFirst(std::move(out));
}

bool programStarted(const Json& pod) {
    const auto program = api::mainContainerStatus(pod);
    return program.running || program.exit.has_value();
}

const Json* failedIn(const Json& pod, const char* list) {
    for (const auto& container : base::arrayAt(pod, list)) {
        if (base::intAt(container, "/state/terminated/exitCode").value_or(0) != 0) {
            return &container;
        }
    }
    return nullptr;
}

}  // namespace

std::vector<const Json*> jobsOf(const Observed& observed, const std::string& tier) {
    auto out = childrenOf(observed, tier);
    std::erase_if(out, [](const Json* child) {
        return textAt(*child, "/kind") != "Job" ||
               base::at(*child, "/metadata/deletionTimestamp") != nullptr;
    });
    return newestFirst(std::move(out));
}

std::vector<const Json*> podsOfJob(const Json& job, const Observed& observed) {
    auto out = allPodsOf(job, observed);
    std::erase_if(out, [](const Json* pod) { return api::hasCondition(*pod, "DisruptionTarget"); });
    return out;
}

const Json* endedAs(const Json& job, const char* how) {
    return api::hasCondition(job, how) ? api::conditionOf(job, how) : nullptr;
}

bool isFinished(const Json& job) {
    return endedAs(job, "Complete") != nullptr || endedAs(job, "Failed") != nullptr;
}

bool isActivePod(const Json& pod) {
    auto phase = textAt(pod, "/status/phase");
    return phase != "Succeeded" && phase != "Failed";
}

bool mayRun(const Json& pod, base::WallTime now) {
    base::WallTime due;
    return isActivePod(pod) &&
           !(base::parseTime(base::viewAt(pod, "/metadata/deletionTimestamp"), due) && due <= now);
}

// Deployments and other pod owners count too, because the pod watch may not show their pods yet.
bool runsOrMayStartPods(const Json& object) {
    const auto kind = base::viewAt(object, "/kind");
    if (kind == "Deployment" || kind == "ReplicaSet") {
        return countAt(&object, "/spec/replicas") > 0 || countAt(&object, "/status/replicas") > 0 ||
               (kind == "Deployment" && countAt(&object, "/status/observedGeneration") <
                                            countAt(&object, "/metadata/generation"));
    }
    if (kind == "CronJob") {
        return base::boolAt(object, "/spec/suspend") != true ||
               !base::arrayAt(object, "/status/active").empty();
    }
    return kind == "Job" ? !isFinished(object) : kind == "Pod" && isActivePod(object);
}

std::optional<Cause> whyNotStarted(const Json& job, const Observed& observed) {
    Workload run;
    run.deployment = &job;
    run.current = &job;
    run.upToDate = true;
    run.pods = allPodsOf(job, observed);
    bool succeeded = std::ranges::any_of(
        run.pods, [](const Json* pod) { return textAt(*pod, "/status/phase") == "Succeeded"; });
    std::erase_if(run.pods, [](const Json* pod) { return !isActivePod(*pod); });
    if (succeeded || isFinished(job) ||
        std::ranges::any_of(run.pods, [](const Json* pod) { return programStarted(*pod); })) {
        return std::nullopt;
    }
    return rootCause(run);
}

bool isUnderWay(const Json& job, const Observed& observed) {
    auto cause = whyNotStarted(job, observed);
    return !isFinished(job) && (!cause || cause->starting);
}

const Json* failedContainer(const std::vector<const Json*>& pods, bool initContainers) {
    for (const auto* pod : pods) {
        // The main container is checked first, because a sidecar is often killed after the main
        // container has failed.
        if (const auto end = api::mainContainerStatus(*pod).exit; end && end->code != 0) {
            return api::mainContainerStatusEntry(*pod);
        }
        const auto* found = failedIn(*pod, "/status/containerStatuses");
        if (found == nullptr && initContainers) {
            found = failedIn(*pod, "/status/initContainerStatuses");
        }
        if (found != nullptr) {
            return found;
        }
    }
    return nullptr;
}

std::string exitOf(const std::vector<const Json*>& pods) {
    const auto* container = failedContainer(pods, true);
    if (container == nullptr) {
        return "";
    }
    bool memory = textAt(*container, "/state/terminated/reason") == "OOMKilled";
    return "exit code " +
           std::to_string(base::intAt(*container, "/state/terminated/exitCode").value_or(0)) +
           " of container " + textAt(*container, "/name") + (memory ? " (OOMKilled)" : "");
}

bool ranOutOfTime(const Json& job, const std::vector<const Json*>& pods) {
    const auto* failed = endedAs(job, "Failed");
    return (failed != nullptr && textAt(*failed, "/reason") == "DeadlineExceeded") ||
           std::ranges::any_of(pods, [](const Json* pod) {
               return textAt(*pod, "/status/reason") == "DeadlineExceeded";
           });
}

std::vector<std::string> lastLogLines(const api::ScalableApp& app,
                                      const std::vector<const Json*>& pods) {
    const auto* container = failedContainer(pods, true);
    return logExcerpt(app,
                      container == nullptr ? "" : textAt(*container, "/state/terminated/message"));
}

}  // namespace plan
