#include "cli/adopt/way_in.h"

#include <algorithm>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "cli/adopt/tools.h"

namespace cli::adopt {
namespace {

using base::Json;

constexpr const char* kLoadBalancer = "/spec/loadBalancer";

// The hosts that lead to the Service with everything they have; nothing: it has only a part of one,
// which no field says.
std::optional<std::vector<std::string>> hostsTo(const Json& ingress, const std::string& service) {
    constexpr const char* kName = "/backend/service/name";
    std::vector<std::string> out;
    for (const auto& rule : base::arrayAt(ingress, "/spec/rules")) {
        for (const auto& path : base::arrayAt(rule, "/http/paths")) {
            if (base::textAt(path, kName) != service) {
                continue;
            }
            bool all = path.value("path", "") == "/" && path.value("pathType", "") != "Exact";
            auto host = rule.value("host", "");
            if (!all || host.empty()) {
                return std::nullopt;
            }
            out.push_back(host);
        }
    }
    bool rest = base::textAt(ingress, "/spec/defaultBackend/service/name") == service;
    return rest || out.empty() ? std::nullopt : std::optional(out);
}

// One certificate for just these hosts, or none.
std::optional<std::string> secretFor(const Json& ingress, const std::vector<std::string>& hosts) {
    const auto& all = base::arrayAt(ingress, "/spec/tls");
    if (all.empty()) {
        return "";
    }
    std::set<std::string> covered;
    for (const auto& host : base::arrayAt(all, "/0/hosts")) {
        covered.insert(host.get<std::string>());
    }
    auto secret = base::textAt(all, "/0/secretName");
    bool same = covered == std::set<std::string>(hosts.begin(), hosts.end());
    return all.size() == 1 && same && !secret.empty() ? std::optional(secret) : std::nullopt;
}

void putAnnotations(const Json& object, Draft& draft) {
    for (const auto& [name, value] : mapAt(object, "/metadata/annotations").items()) {
        // The class is the Ingress's own, whatever the operator would choose.
        if (!isOfTool(name) && name != "kubernetes.io/ingress.class") {
            draft.put(std::string(kLoadBalancer) + "/annotations/-",
                      {{"name", name}, {"value", value}});
        }
    }
}

bool putIngress(const Json& ingress, const std::string& service, Draft& draft) {
    auto hosts = hostsTo(ingress, service);
    auto secret = hosts ? secretFor(ingress, *hosts) : std::nullopt;
    if (!secret) {
        return false;
    }
    std::stable_partition(hosts->begin(), hosts->end(),
                          [](const auto& host) { return !host.starts_with("*"); });
    Json out{{"exposure", "Ingress"}, {"host", hosts->front()}};
    if (hosts->size() > 1) {
        out["hosts"] = std::vector<std::string>(hosts->begin() + 1, hosts->end());
    }
    if (!secret->empty()) {
        out["tlsSecretName"] = *secret;
    }
    return draft.put(kLoadBalancer, out);
}

// By the use of cpu alone, as the operator's own does; null: by anything else.
const Json* cpuTargetOf(const Json& autoscaler) {
    const auto& metrics = base::arrayAt(autoscaler, "/spec/metrics");
    bool cpu = metrics.size() == 1 && base::textAt(metrics, "/0/resource/name") == "cpu";
    return cpu ? base::at(metrics, "/0/resource/target/averageUtilization") : nullptr;
}

}  // namespace

const Json* putWayIn(const Running& running, const Json& service, Draft& draft) {
    const auto name = nameOf(service);
    const Json* taken = nullptr;
    for (const auto* ingress : ingressesTo(running, name)) {
        if (nameOf(*ingress) == name && putIngress(*ingress, name, draft)) {
            taken = ingress;
            putAnnotations(*ingress, draft);
        } else {
            draft.note("Ingress \"" + nameOf(*ingress) +
                       "\": it keeps routing to the Service and stays yours");
        }
    }
    if (taken == nullptr && base::textAt(service, "/spec/type") == "LoadBalancer" &&
        draft.put(kLoadBalancer, {{"exposure", "LoadBalancer"}})) {
        putAnnotations(service, draft);
    }
    return taken;
}

bool putCount(const Running& running, Draft& draft) {
    const auto* autoscaler = autoscalerOf(running);
    auto now = base::intAt(running.deployment, "/spec/replicas").value_or(1);
    if (autoscaler == nullptr) {
        draft.put("/spec/web/replicas", now);
        return true;
    }
    constexpr int64_t kStabilization = 300;  // Kubernetes' own, where an autoscaler says nothing
    const auto* target = cpuTargetOf(*autoscaler);
    Json out{{"minReplicas", base::intAt(*autoscaler, "/spec/minReplicas").value_or(1)},
             {"maxReplicas", base::intAt(*autoscaler, "/spec/maxReplicas").value_or(1)},
             {"targetCPUUtilizationPercent", target == nullptr ? Json() : *target},
             {"scaleDownStabilizationSeconds",
              base::intAt(*autoscaler, "/spec/behavior/scaleDown/stabilizationWindowSeconds")
                  .value_or(kStabilization)}};
    if (target != nullptr && draft.put("/spec/web/autoscaling", out)) {
        return true;
    }
    draft.put("/spec/web/replicas", now);
    draft.note("HorizontalPodAutoscaler \"" + nameOf(*autoscaler) +
               "\" uses metrics other than CPU: it stays yours and scales the ScalableApp; each "
               "apply of this manifest sets the number of pods back to `web.replicas`");
    return false;
}

}  // namespace cli::adopt
