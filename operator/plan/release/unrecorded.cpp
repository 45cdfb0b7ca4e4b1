#include "plan/release/unrecorded.h"

#include <algorithm>
#include <map>
#include <string_view>
#include <utility>

#include "api/labels.h"
#include "plan/common/annotations.h"
#include "plan/common/children.h"
#include "plan/common/lost_zones.h"
#include "plan/diff.h"
#include "plan/release/candidate.h"
#include "plan/release/stored.h"

namespace plan {
namespace {

using api::ScalableApp;
using base::Json;
using base::textAt;

bool runsServingRelease(std::string_view tier) {
    return tier == "web" || tier == "workers" || tier == "jobs";
}

bool isProgramWorkload(const Json& object) {
    const auto kind = base::viewAt(object, "/kind");
    return (kind == "Deployment" || kind == "CronJob") && runsServingRelease(tierOf(object)) &&
           base::at(object, "/metadata/deletionTimestamp") == nullptr;
}

// Operator 0.3 recorded only these fields.
void useRecordedFields(const Json& settings, const std::string& prefix, Json& program) {
    for (const char* field : {"image", "command", "args", "env", "envFrom"}) {
        if (settings.contains(prefix + field)) {
            program[field] = settings.at(prefix + field);
        } else {
            program.erase(field);
        }
    }
}

Json specWithRecordedFields(Json spec, const Json& settings) {
    useRecordedFields(settings, "", spec);
    useRecordedFields(settings, "web.", spec["web"]);
    auto workers = Json::array();
    for (auto worker : base::arrayAt(spec, "/workers")) {
        const auto prefix = "workers." + textAt(worker, "/name") + ".";
        if (settings.contains(prefix + "name")) {
            useRecordedFields(settings, prefix, worker);
            workers.push_back(std::move(worker));
        }
    }
    spec.erase("workers");
    if (!workers.empty()) {
        spec["workers"] = std::move(workers);
    }
    return spec;
}

void useRunningProbe(const Json& deployment, api::Web& web) {
    const std::string container = "/spec/template/spec/containers/0";
    web.port = base::intAt(deployment, container + "/ports/0/containerPort").value_or(web.port);
    const auto* request = base::at(deployment, container + "/readinessProbe/httpGet");
    if (request == nullptr || !base::viewAt(*request, "/path").starts_with('/')) {
        return;
    }
    web.health.path = textAt(*request, "/path");
    web.health.port = base::intAt(*request, "/port");
    web.health.headers.clear();
    for (const auto& header : base::arrayAt(*request, "/httpHeaders")) {
        web.health.headers.push_back({textAt(header, "/name"), textAt(header, "/value")});
    }
}

}  // namespace

std::vector<ScalableApp> guessServingReleases(const ScalableApp& spec, const Observed& observed) {
    const auto deployments = liveWebDeployments(observed);
    std::vector<ScalableApp> out;
    if (deployments.empty() || !spec.rawSpec) {
        return out;
    }
    const auto add = [&](const Json& raw) {
        if (auto guess = withOtherSpec(spec, raw)) {
            out.push_back(std::move(*guess));
        }
    };
    const auto image = textAt(*deployments.front(), "/spec/template/spec/containers/0/image");
    auto onlyImage = *spec.rawSpec;
    onlyImage["web"]["image"] = image;
    add(onlyImage);
    for (const auto& release : storedReleases(observed)) {
        if (base::viewAt(release.settings, "/web.image") == image) {
            add(specWithRecordedFields(*spec.rawSpec, release.settings));
        }
    }
    return out;
}

bool plansExistingWorkloads(const ScalableApp& app, const Observed& observed) {
    std::map<std::string, std::string> existing;
    for (const auto& child : observed.children) {
        if (isProgramWorkload(child)) {
            existing[textAt(child, "/metadata/name")] = annotationOf(child, kHashAnnotation);
        }
    }
    std::map<std::string, std::string> planned;
    for (const auto& tier : tiers()) {
        if (!runsServingRelease(tier.name) || !tier.wanted(app)) {
            continue;
        }
        const auto wanted = tier.intents(app, observed);
        if (!wanted.patches.empty()) {  // such as a resize, which leaves the template as it is
            return false;
        }
        for (const auto& object : wanted.objects) {
            if (isProgramWorkload(object)) {
                planned[textAt(object, "/metadata/name")] = intentHash(object);
            }
        }
    }
    return planned == existing;
}

ScalableApp withExistingWorkloads(ScalableApp spec, const Observed& observed) {
    if (const auto deployments = liveWebDeployments(observed); !deployments.empty()) {
        useRunningProbe(*deployments.front(), spec.web);
    }
    for (const auto& child : observed.children) {
        if (!isProgramWorkload(child)) {
            continue;
        }
        const std::string name = child.at("metadata").at("labels").value(api::kRoleLabel, "");
        if (tierOf(child) == "jobs" && std::ranges::count(spec.jobs, name, &api::Job::name) == 0) {
            spec.jobs.emplace_back().name = name;
        } else if (tierOf(child) == "workers" &&
                   std::ranges::count(spec.workers, name, &api::Worker::name) == 0) {
            auto& worker = spec.workers.emplace_back();
            worker.name = name;
            worker.scaling.external = true;  // nothing could restore its count after a change
        }
    }
    return spec;
}

void leaveWorkloadsUnchanged(const Tier& tier, const Observed& observed, TierIntents& intents) {
    if (!runsServingRelease(tier.name)) {
        return;
    }
    const auto isMissing = [&](const std::string& deployment) {
        return findChild(observed, "Deployment", deployment) == nullptr;
    };
    std::erase_if(intents.objects, [&](const Json& object) {
        const auto kind = textAt(object, "/kind");
        const auto name = textAt(object, "/metadata/name");
        const auto* present = findChild(observed, kind, name);
        if (!isProgramWorkload(object) || base::boolAt(object, "/spec/suspend") == true) {
            return kind == "HorizontalPodAutoscaler" && isMissing(name);
        }
        if (present != nullptr) {
            intents.staying.push_back(present);
            const bool lost = !annotationOf(object, kLostAnnotation).empty();
            if (lost == annotationOf(*present, kLostAnnotation).empty()) {
                intents.annotations.push_back(
                    annotationPatch(*present, kLostAnnotation, lost ? kLostByPatch : ""));
            }
        }
        return true;
    });
    for (const auto* child : childrenOf(observed, tier.name)) {
        if (base::viewAt(*child, "/kind") == "Service") {
            intents.staying.push_back(child);
        }
    }
    std::erase_if(intents.scales, [&](const Scale& scale) { return isMissing(scale.name); });
    // Those of Deployments and pods would apply the candidate's resources.
    std::erase_if(intents.patches, [](const Patch& patch) { return patch.kind != "CronJob"; });
    intents.events.clear();
}

std::vector<std::string> tiersOfUnrecordedRelease(const ScalableApp& spec) {
    // The first two can lose a server and stay in the spec: one of two Redis sets, the embedded bucket.
    std::vector<std::string> out{"cache", "bucket", "queue"};
    if (!spec.database) {
        out.insert(out.end(), {"database", "pooler", "backup"});
    }
    return out;
}

}  // namespace plan
