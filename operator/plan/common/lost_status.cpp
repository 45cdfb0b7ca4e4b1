#include "plan/common/lost_status.h"

#include <algorithm>

#include "plan/common/children.h"
#include "plan/pod/web_pods.h"

namespace plan {
namespace {

using base::Json;

// Returns any web Deployment, or null. Every zone's Deployment has the same connection settings.
const Json* anyWebDeployment(const Observed& observed) {
    for (const auto* child : childrenOf(observed, kWebTier)) {
        if (base::viewAt(*child, "/kind") == "Deployment") {
            return child;
        }
    }
    return nullptr;
}

const Json* itemOfWebPods(const Observed& observed, const std::string& list,
                          const std::string& name) {
    const auto* deployment = anyWebDeployment(observed);
    if (deployment == nullptr) {
        return nullptr;
    }
    for (const auto& item : base::arrayAt(*deployment, "/spec/template/spec/" + list)) {
        if (base::viewAt(item, "/name") == name) {
            return &item;
        }
    }
    return nullptr;
}

}  // namespace

bool hasLostStatus(const api::ScalableApp& app, const Observed& observed) {
    return !app.createdAt.empty() && !app.status.web && anyWebDeployment(observed) != nullptr;
}

bool anyPredates(const std::vector<const Json*>& objects, const api::ScalableApp& app) {
    return std::ranges::any_of(objects, [&](const Json* object) {
        const auto created = base::viewAt(*object, "/metadata/creationTimestamp");
        return !created.empty() && created < app.createdAt;
    });
}

std::string boundDatabaseSecret(const Observed& observed) {
    const auto* volume = itemOfWebPods(observed, "volumes", "binding-database");
    return volume == nullptr
               ? ""
               : base::textAt(*volume, "/secret/secretName",
                              base::viewAt(*volume, "/projected/sources/0/secret/name"));
}

std::string boundValue(const Observed& observed, const std::string& variable) {
    const auto* found = itemOfWebPods(observed, "containers/0/env", variable);
    return found == nullptr ? "" : base::textAt(*found, "/value");
}

}  // namespace plan
