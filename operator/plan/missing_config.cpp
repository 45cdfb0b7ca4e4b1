#include "plan/missing_config.h"

#include "api/object.h"
#include "api/pod.h"
#include "plan/common/children.h"
#include "plan/common/names.h"

namespace plan {
namespace {

using base::Json;

void addRequiredConfigMap(const Json& holder, const char* reference, std::set<std::string>& out) {
    const auto* found = base::at(holder, reference);
    // kube-root-ca.crt is skipped, because Kubernetes keeps it in every namespace and the operator
    // does not watch it.
    if (found != nullptr && base::boolAt(*found, "/optional") != true &&
        base::viewAt(*found, "/name") != "kube-root-ca.crt") {
        out.insert("ConfigMap/" + base::textAt(*found, "/name"));
    }
}

void addConfigMapsOfPod(const Json& pod, std::set<std::string>& out) {
    for (const auto& volume : base::arrayAt(pod, "/spec/volumes")) {
        addRequiredConfigMap(volume, "/configMap", out);
        for (const auto& source : base::arrayAt(volume, "/projected/sources")) {
            addRequiredConfigMap(source, "/configMap", out);
        }
    }
    for (const char* list : {"/spec/initContainers", "/spec/containers"}) {
        for (const auto& container : base::arrayAt(pod, list)) {
            for (const auto& source : base::arrayAt(container, "/envFrom")) {
                addRequiredConfigMap(source, "/configMapRef", out);
            }
            for (const auto& variable : base::arrayAt(container, "/env")) {
                addRequiredConfigMap(variable, "/valueFrom/configMapKeyRef", out);
            }
        }
    }
}

// Returns the ConfigMaps that the tier's ready pods need. An unready pod is skipped, because it
// serves no requests, and its own status reports a missing ConfigMap.
std::set<std::string> configMapsOfTier(const std::vector<Json>& children, const std::string& tier) {
    std::set<std::string> out;
    std::set<std::string_view> owners;  // the owners of pods already read; one pod each is enough
    for (const auto& child : children) {
        const auto kind = base::viewAt(child, "/kind");
        if (kind == "Pod" && tier != kJobsTier && tierOf(child) == tier && api::isReadyPod(child) &&
            !api::isDeleting(child) && owners.insert(api::controllerOf(child).uid).second) {
            addConfigMapsOfPod(child, out);
        } else if (kind == "CronJob" && tierOf(child) == tier) {
            if (const auto* pod = base::at(child, "/spec/jobTemplate/spec/template")) {
                addConfigMapsOfPod(*pod, out);
            }
        } else if (kind == "Deployment" && tierOf(child) == tier &&
                   base::intAt(child, "/spec/replicas") == 0 && tier == "workers") {
            // A worker that is scaled to zero counts too, because the next message scales it up.
            if (const auto* pod = base::at(child, "/spec/template")) {
                addConfigMapsOfPod(*pod, out);
            }
        }
    }
    return out;
}

bool runsUsersProgram(const std::string& tier) {
    return tier == "web" || tier == "workers" || tier == kJobsTier;
}

}  // namespace

std::set<std::string> configMapsInUse(const std::vector<Json>& children) {
    std::set<std::string> out;
    for (const char* tier : {"web", "workers", kJobsTier}) {
        out.merge(configMapsOfTier(children, tier));
    }
    return out;
}

std::vector<Warning> missingConfigWarnings(const std::string& tier, const Observed& observed) {
    std::vector<Warning> out;
    const auto& missing = observed.environment.missingConfig;
    if (missing.empty() || !runsUsersProgram(tier)) {
        return out;
    }
    for (const auto& object : configMapsOfTier(observed.children, tier)) {
        if (missing.contains(object)) {
            out.push_back(
                {.reason = "ConfigMapMissing",
                 .message = "the release that serves needs the ConfigMap " +
                            object.substr(object.find('/') + 1) +
                            ", which does not exist, so it cannot start a new pod: create the "
                            "ConfigMap again. If a GitOps tool has pruned it, commit it again, and "
                            "see docs/gitops.md#pruning"});
        }
    }
    return out;
}

}  // namespace plan
