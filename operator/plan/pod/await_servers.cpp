#include "plan/pod/await_servers.h"

#include <algorithm>
#include <optional>

#include "plan/common/filled.h"
#include "plan/pod/embedded.h"
#include "plan/pod/pod_template.h"
#include "plan/tier.h"

namespace plan {
namespace {

using base::Json;

constexpr int64_t kNobody = 65534;

struct ShellImage {
    std::string name;
    std::vector<std::string> pullSecrets;
};

// Returns the image of Redis, PostgreSQL or RabbitMQ for running a shell script, because the
// application's image may have no shell. Redis's image is preferred as the smallest.
std::optional<ShellImage> shellImageOf(const api::ScalableApp& app) {
    const auto of = [](const auto& tier) {
        return ShellImage{tier->image, tier->overrides.imagePullSecrets};
    };
    if (app.cache) {
        return of(app.cache);
    }
    if (app.database) {
        return of(app.database);
    }
    return app.queue ? std::optional(of(app.queue)) : std::nullopt;
}

}  // namespace

void awaitServers(const api::ScalableApp& app, Json& pod) {
    const auto image = shellImageOf(app.bound());
    if (!image) {
        return;
    }
    Json command = Json::array({"/bin/sh", "-c", withoutComments(kPodAwaitServersSh), "sh"});
    for (const auto& tier : tiers()) {
        if (tier.bindings == nullptr || !tier.wanted(app.bound())) {
            continue;
        }
        for (const auto& binding : tier.bindings(app.bound())) {
            for (const auto& address : binding.addresses) {
                command.push_back(address);
            }
        }
    }
    Json container{{"name", kAwaitContainer},
                   {"image", image->name},
                   {"command", std::move(command)},
                   {"securityContext", lockedContainer()}};
    if (!app.platform.openShift) {
        container["securityContext"]["runAsUser"] = kNobody;
    }
    // The init container gets the main container's resources. It then satisfies the same
    // ResourceQuota, and does not raise the pod's total, as the two never run at the same time.
    if (const auto* resources = base::at(pod, "/spec/containers/0/resources")) {
        container["resources"] = *resources;
    }
    pod["spec"]["initContainers"].push_back(std::move(container));
}

void addServerPullSecrets(const api::ScalableApp& app, api::Overrides& overrides) {
    auto& own = overrides.imagePullSecrets;
    const auto image = shellImageOf(app.bound()).value_or(ShellImage{});
    for (const auto& name : image.pullSecrets) {
        if (std::ranges::find(own, name) == own.end()) {
            own.push_back(name);
        }
    }
}

}  // namespace plan
