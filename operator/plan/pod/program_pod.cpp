#include "plan/pod/program_pod.h"

#include "api/labels.h"
#include "plan/common/names.h"
#include "plan/pod/await_servers.h"
#include "plan/pod/bindings.h"
#include "plan/pod/environment.h"
#include "plan/pod/pod_parts.h"
#include "plan/pod/pod_template.h"

namespace plan {
namespace {

using api::ScalableApp;
using base::Json;

constexpr const char* kTaskContainer = "task";

std::vector<std::string> zonesInUse(const ScalableApp& app) {
    std::vector<std::string> out;
    for (const auto& zone : app.zones) {
        if (zone.weight > 0) {
            out.push_back(zone.name);
        }
    }
    return out;
}

}  // namespace

base::Result<Json> programPod(const ScalableApp& app, ProgramPod pod) {
    Json out{{"metadata", {{"labels", pod.labels}}},
             {"spec",
              {{"automountServiceAccountToken", false},
               {"enableServiceLinks", false},
               {"securityContext",
                {{"runAsNonRoot", true}, {"seccompProfile", {{"type", "RuntimeDefault"}}}}},
               {"containers", Json::array({std::move(pod.container)})}}}};
    out["spec"].update(pod.further);
    auto zones = zonesInUse(app);
    if (!zones.empty()) {
        out["spec"]["affinity"].update(zoneAffinity(zones));
    }
    auto overrides = withPlacementOf(pod.overrides, app.web.overrides);
    if (pod.withoutBindings) {
        setUser(app, out);
        // A cloud may give that account access to a bucket or a database.
        overrides.serviceAccountName = pod.overrides.serviceAccountName;
    } else {
        addSharedSettings(app, out);
        bind(app, out, pod.direct);
    }
    if (pod.awaitsServers) {
        awaitServers(app, out);
        addServerPullSecrets(app, overrides);
    }
    addParts(pod.parts, out);
    auto patched = withOverrides(std::move(out), overrides, pod.labels);
    if (patched && pod.direct) {
        bypassPoolers(app, *patched);
    }
    return patched;
}

base::Result<Json> taskPod(const ScalableApp& app, const Task& task) {
    Json labels = labelsFor(app, task.tier);
    if (!task.role.empty()) {
        labels[api::kRoleLabel] = task.role;
    }
    Json container{{"name", kTaskContainer},
                   {"image", app.web.image},
                   {"command", task.command},
                   {"args", task.args},
                   {"securityContext", restrictedContainer()}};
    for (const char* field : {"command", "args"}) {
        if (container[field].empty()) {
            container.erase(field);
        }
    }
    auto env = mergedEnvironment(environmentOf(app.web.env), environmentOf(task.settings.env));
    if (!env.empty()) {
        container["env"] = std::move(env);
    }
    auto resources = resourcesJson(task.settings.resources);
    resources = resources.empty() ? resourcesJson(app.web.resources) : resources;
    if (!resources.empty()) {
        container["resources"] = std::move(resources);
    }
    if (task.keepEndOfLog) {
        container["terminationMessagePolicy"] = "FallbackToLogsOnError";
    }
    Json further{{"restartPolicy", "Never"}};
    if (task.timeoutSeconds > 0) {
        further["activeDeadlineSeconds"] = task.timeoutSeconds;
    }
    return programPod(app, {.labels = std::move(labels),
                            .container = std::move(container),
                            .parts = app.web.parts,
                            .further = std::move(further),
                            .overrides = task.settings.overrides,
                            .direct = task.direct,
                            .awaitsServers = true});
}

}  // namespace plan
