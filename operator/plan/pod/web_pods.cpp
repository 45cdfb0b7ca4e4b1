#include "plan/pod/web_pods.h"

#include "api/labels.h"
#include "plan/common/names.h"
#include "plan/pod/bindings.h"
#include "plan/pod/environment.h"
#include "plan/pod/pod_parts.h"
#include "plan/pod/pod_template.h"

namespace plan {
namespace {

using api::ScalableApp;
using base::Json;

// After the drain, for requests that are still on their way.
constexpr int64_t kShutdownSeconds = 30;
constexpr int64_t kStartupPeriodSeconds = 2;

Json probe(const api::Health& health, const std::string& path, int64_t period, int64_t timeout,
           int64_t failures) {
    Json request{{"path", path}, {"port", kWebPort}, {"scheme", "HTTP"}};
    if (health.port) {
        request["port"] = *health.port;
    }
    for (const auto& header : health.headers) {
        request["httpHeaders"].push_back({{"name", header.name}, {"value", header.value}});
    }
    return {{"httpGet", std::move(request)},
            {"periodSeconds", period},
            {"timeoutSeconds", timeout},
            {"failureThreshold", failures}};
}

Json resourcesOf(const ScalableApp& app) {
    Json out = resourcesJson(app.web.resources);
    if (needsCpuRequest(app)) {
        out["requests"]["cpu"] = kDefaultCpuRequest;
    }
    return out;
}

Json portsOf(const api::Web& web) {
    auto out =
        Json::array({{{"name", kWebPort}, {"containerPort", web.port}, {"protocol", "TCP"}}});
    for (const auto& port : web.ports) {
        out.push_back({{"name", port.name}, {"containerPort", port.port}, {"protocol", "TCP"}});
    }
    return out;
}

Json containerOf(const ScalableApp& app) {
    const auto& web = app.web;
    const auto& alive = web.health.livenessPath.empty() ? web.health.path : web.health.livenessPath;
    int64_t startupFailures =
        (web.health.startupSeconds + kStartupPeriodSeconds - 1) / kStartupPeriodSeconds;
    Json out{{"name", kWebContainer},
             {"image", web.image},
             {"command", web.command},
             {"args", web.args},
             {"ports", portsOf(web)},
             {"env", environmentOf(web.env)},
             {"resources", resourcesOf(app)},
             {"startupProbe", probe(web.health, alive, kStartupPeriodSeconds, 2, startupFailures)},
             {"readinessProbe", probe(web.health, web.health.path, 5, 2, 2)},
             {"livenessProbe", probe(web.health, alive, 10, 5, 6)},
             {"securityContext", restrictedContainer()}};
    if (web.drainSeconds > 0) {
        out["lifecycle"] = {{"preStop", {{"sleep", {{"seconds", web.drainSeconds}}}}}};
    }
    for (const char* field : {"command", "args", "env", "resources"}) {
        if (out[field].empty()) {
            out.erase(field);
        }
    }
    return out;
}

// Within a named zone there is one domain less.
Json spreadOf(const ScalableApp& app, const std::string& zone) {
    std::vector<const char*> domains{kNodeDomain};
    if (zone.empty()) {
        domains.insert(domains.begin(), kZoneDomain);
    }
    return spreadOver(domains, webSelector(app, zone));
}

}  // namespace

Json webLabels(const ScalableApp& app, const std::string& zone) {
    Json out = labelsFor(app, kWebTier);
    if (!zone.empty()) {
        out[api::kZoneLabel] = zone;
    }
    return out;
}

Json webSelector(const ScalableApp& app, const std::string& zone) {
    Json out = selectorFor(app, kWebTier);
    if (!zone.empty()) {
        out[api::kZoneLabel] = zone;
    }
    return out;
}

bool needsCpuRequest(const ScalableApp& app) {
    const auto& resources = app.web.resources;
    return app.web.autoscaling && !resources.requests.contains("cpu") &&
           !resources.limits.contains("cpu");
}

base::Result<Json> webTemplate(const ScalableApp& app, const std::string& zone) {
    Json labels = webLabels(app, zone);
    Json pod{{"metadata", {{"labels", labels}}},
             {"spec",
              {{"automountServiceAccountToken", false},
               {"enableServiceLinks", false},
               {"terminationGracePeriodSeconds", app.web.drainSeconds + kShutdownSeconds},
               {"securityContext",
                {{"runAsNonRoot", true}, {"seccompProfile", {{"type", "RuntimeDefault"}}}}},
               {"topologySpreadConstraints", spreadOf(app, zone)},
               {"containers", Json::array({containerOf(app)})}}}};
    if (!zone.empty()) {
        pod["spec"]["affinity"] = zoneAffinity({zone});
    }
    addSharedSettings(app, pod);
    bind(app, pod);
    addParts(app.web.parts, pod);
    return withOverrides(std::move(pod), app.web.overrides, labels);
}

}  // namespace plan
