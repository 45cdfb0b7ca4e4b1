#include "cli/restart_command.h"

#include <algorithm>
#include <iostream>

#include "api/labels.h"
#include "base/clock.h"
#include "base/json.h"
#include "cli/lookup.h"
#include "plan/stateful/kept_template.h"

namespace cli {
namespace {

using base::Json;

const kube::ResourceType kDeployments{"apps", "v1", "deployments", "Deployment", true};
const kube::ResourceType kStatefulSets{"apps", "v1", "statefulsets", "StatefulSet", true};

// What `kubectl rollout restart` sets too. The operator asks for no such annotation, and leaves it.
constexpr const char* kRestarted = "kubectl.kubernetes.io/restartedAt";

bool keepsItsTemplate(const std::string& tier) {
    return !tier.empty() && tier != "web" && tier != "workers";
}

// Without a tier: those whose pods run the application's own programs.
std::string selectorOf(const std::string& app, const std::string& tier) {
    return std::string(api::kAppLabel) + "=" + app + "," + api::kTierLabel + " in (" +
           (tier.empty() ? "web,workers" : tier) + ")";
}

// Servers are restarted by the operator, which knows the safe order and the current template.
Json restartPatch(const std::string& tier) {
    const auto now = base::formatTime(base::systemClock().wall());
    if (keepsItsTemplate(tier)) {
        return {{"metadata", {{"annotations", {{plan::kRestartRequested, now}}}}}};
    }
    return {{"spec", {{"template", {{"metadata", {{"annotations", {{kRestarted, now}}}}}}}}}};
}

}  // namespace

int restartCommand(const Globals& globals, const RestartFlags& flags) {
    return withApp(globals, flags.name, [&](const NamedApp& app) {
        kube::ListOptions options;
        options.namespace_ = app.key.namespace_;
        options.labelSelector = selectorOf(app.key.name, flags.tier);
        const auto& type =
            keepsItsTemplate(flags.tier) && flags.tier != "pooler" ? kStatefulSets : kDeployments;
        auto found = app.client.list(type, options, {});
        if (!found) {
            return complain(found.error().str(), kFailed);
        }
        if (found->items.empty()) {
            return complain(app.key.name + " has no " +
                                (flags.tier.empty() ? "" : flags.tier + " ") +
                                "pods yet: see `kubectl scalableapp status " + app.key.name + "`",
                            kFailed);
        }
        const Json patch = restartPatch(flags.tier);
        auto names = Json::array();
        for (const auto& workload : found->items) {
            const auto& key = workload->meta().key;
            auto done = app.client.patch(type, key, kube::PatchType::MergePatch, patch, {});
            if (!done) {
                return complain(type.kind + " \"" + key.name + "\": " + done.error().str(),
                                kFailed);
            }
            names.push_back(key.name);
        }
        std::cout << (globals.output == "text"
                          ? app.key.name + " gets new pods; to follow it: kubectl scalableapp " +
                                "status " + app.key.name + " -w\n"
                          : render({{"name", app.key.name}, {"restarted", names}}, globals.output));
        return kOk;
    });
}

}  // namespace cli
