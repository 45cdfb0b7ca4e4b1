#include "plan/stateful/secrets.h"

#include <algorithm>

#include "plan/common/children.h"
#include "plan/common/names.h"

namespace plan {
namespace {

using base::Json;

// A Secret that a variable lacks is named in the container's state, one that a volume lacks only in
// an event.
bool waitsFor(const Json& pod, const std::string& secret) {
    const auto missing = "secret \"" + secret + "\" not found";
    for (const auto& event : base::arrayAt(pod, "/events")) {
        if (base::textAt(event, "/message").find(missing) != std::string::npos) {
            return true;
        }
    }
    for (const char* list : {"/status/initContainerStatuses", "/status/containerStatuses"}) {
        for (const auto& container : base::arrayAt(pod, list)) {
            auto message = base::textAt(container, "/state/waiting/message");
            if (message.find(missing) != std::string::npos) {
                return true;
            }
        }
    }
    return false;
}

}  // namespace

bool secretMayBeMissing(const Observed& observed, const std::string& workloadKind,
                        const std::string& workload, const std::string& secret) {
    return findChild(observed, workloadKind, workload) == nullptr ||
           std::any_of(observed.children.begin(), observed.children.end(),
                       [&](const Json& child) { return waitsFor(child, secret); });
}

Json pruneProtection() {
    return {{"argocd.argoproj.io/sync-options", "Prune=false,Delete=false"},
            {"argocd.argoproj.io/compare-options", "IgnoreExtraneous"},
            {"kustomize.toolkit.fluxcd.io/prune", "disabled"}};
}

SecretIntent secretOf(const api::ScalableApp& app, const std::string& name, const std::string& tier,
                      const std::map<std::string, std::string>& values) {
    return {.object = {{"apiVersion", "v1"},
                       {"kind", "Secret"},
                       {"metadata",
                        {{"name", name},
                         {"namespace", app.namespace_},
                         {"labels", labelsFor(app, tier)},
                         {"annotations", pruneProtection()}}},
                       {"stringData", values}}};
}

}  // namespace plan
