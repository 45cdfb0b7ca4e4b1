#include "plan/recreate/pull.h"

#include <algorithm>
#include <set>
#include <string_view>
#include <utility>

#include "api/labels.h"
#include "api/pod.h"
#include "plan/common/children.h"
#include "plan/common/job_runs.h"
#include "plan/common/names.h"
#include "plan/diff.h"
#include "plan/recreate/stop.h"

namespace plan {
namespace {

using api::ScalableApp;
using base::Json;

// Returns a Job that only pulls the container's image. It requests few resources, to fit on a full
// node, and omits the volumes, which the serving pods may be using.
Json pullJobOf(const ScalableApp& app, Json pod, const Json& container) {
    constexpr size_t kDigits = 10;
    Json puller{{"command", Json::array({kPullCommand})},
                {"resources",
                 {{"requests", {{"cpu", "10m"}, {"memory", "32Mi"}}},
                  {"limits", {{"cpu", "100m"}, {"memory", "64Mi"}}}}}};
    for (const char* field :
         {"name", "image", "imagePullPolicy", "env", "envFrom", "securityContext"}) {
        if (container.contains(field)) {
            puller[field] = container.at(field);
        }
    }
    auto& spec = pod["spec"];
    for (const char* field : {"initContainers", "volumes", "affinity", "topologySpreadConstraints",
                              "readinessGates", "resourceClaims", "resources"}) {
        spec.erase(field);
    }
    spec.update({{"containers", Json::array({std::move(puller)})},
                 {"restartPolicy", "Never"},
                 {"terminationGracePeriodSeconds", 1}});
    auto& labels = pod["metadata"]["labels"];
    for (const char* label : {api::kZoneLabel, api::kRoleLabel, api::kHttpLabel}) {
        labels.erase(label);
    }
    labels.update(labelsFor(app, kRecreateTier));
    Json out = childOf(app, "batch/v1", "Job",
                       app.name + "-pull-" + intentHash(pod).substr(0, kDigits), kRecreateTier);
    out["spec"] = {{"backoffLimit", 0}, {"template", std::move(pod)}};
    return out;
}

// Adds a Job for each image. Returns a cause if the pods of the release cannot be built.
std::optional<Cause> addPullJobs(const ScalableApp& app, std::vector<Json>& jobs) {
    std::set<std::string> images;
    for (const auto& tier : tiers()) {
        const std::string_view name = tier.name;
        const bool runsPrograms = runsRelease(tier) || name == "migration" || name == "jobs";
        if (!runsPrograms || !tier.wanted(app)) {
            continue;
        }
        const auto wanted = tier.intents(app, {.children = {}, .now = {}, .assumeServing = true});
        if (const auto& problem = wanted.problem ? wanted.problem : wanted.problemOfPart) {
            return problem;
        }
        // The migration and jobs need no pull of their own, because they run the web pods' image.
        for (const auto& object : runsRelease(tier) ? wanted.objects : std::vector<Json>()) {
            for (const std::string list : {"containers", "initContainers"}) {
                for (const auto& one : base::arrayAt(object, "/spec/template/spec/" + list)) {
                    if (images.insert(base::textAt(one, "/image")).second) {
                        jobs.push_back(pullJobOf(app, object.at("spec").at("template"), one));
                    }
                }
            }
        }
    }
    return std::nullopt;
}

// Whether the container runtime has tried to start the pull Job's container, which proves that the
// image is pulled. The container's command deliberately does not exist. containerd reports that
// when it starts the container, and CRI-O when it creates the container.
bool hasTriedToStart(const Json& pod, const std::string& container) {
    const auto* entry = api::containerStatusEntry(pod, container);
    if (entry == nullptr) {
        return false;
    }
    const auto status = api::containerStatus(pod, container);
    return (status.exit && (status.exit->reason == "StartError" || !status.containerId.empty())) ||
           base::viewAt(*entry, "/state/waiting/message").contains(kPullCommand);
}

}  // namespace

ImagePulls pullImages(const ScalableApp& candidate, const Observed& observed) {
    ImagePulls out;
    std::vector<Json> jobs;
    out.intents.problem = addPullJobs(candidate, jobs);
    for (auto& job : jobs) {
        const auto& container = base::arrayAt(job, "/spec/template/spec/containers").front();
        const auto* present = findChild(observed, "Job", base::textAt(job, "/metadata/name"));
        const bool isPulled =
            present != nullptr &&
            std::ranges::any_of(podsOfJob(*present, observed), [&](const Json* pod) {
                return hasTriedToStart(*pod, base::textAt(container, "/name"));
            });
        const auto cause =
            present == nullptr || isPulled ? std::nullopt : whyNotStarted(*present, observed);
        if (const bool fails = cause && !cause->starting;
            !isPulled && (out.awaitedImage.empty() || (fails && !out.cause))) {
            out.awaitedImage = base::textAt(container, "/image");
            out.cause = fails ? cause : std::nullopt;
        }
        // A Job that ended without pulling, as after an eviction, is removed and created again.
        if (present == nullptr) {
            out.intents.objects.push_back(std::move(job));
        } else if (isPulled || !isFinished(*present)) {
            out.intents.staying.push_back(present);
        }
    }
    return out;
}

}  // namespace plan
