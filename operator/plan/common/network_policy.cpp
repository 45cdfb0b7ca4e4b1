#include "plan/common/network_policy.h"

#include "api/labels.h"
#include "plan/common/exporter.h"
#include "plan/common/names.h"

namespace plan {
namespace {

constexpr const char* kPartOf = "app.kubernetes.io/part-of";
constexpr const char* kProduct = "scalableapp";
constexpr const char* kNamespaceName = "kubernetes.io/metadata.name";

}  // namespace

using api::ScalableApp;
using base::Json;

Json openOnly(const ScalableApp& app, const std::string& name, const std::string& tier,
              const std::vector<Opening>& openings) {
    Json rules = Json::array();
    for (const auto& opening : openings) {
        Json rule = Json::object();
        if (!opening.from.is_null()) {
            rule["from"] = opening.from;
        }
        for (int64_t port : opening.ports) {
            rule["ports"].push_back({{"protocol", "TCP"}, {"port", port}});
        }
        rules.push_back(std::move(rule));
    }
    Json out = childOf(app, "networking.k8s.io/v1", "NetworkPolicy", name, tier);
    out["spec"] = {{"podSelector", {{"matchLabels", selectorFor(app, tier)}}},
                   {"policyTypes", {"Ingress"}},
                   {"ingress", std::move(rules)}};
    return out;
}

Json podsWith(const Json& labels) {
    return Json::array({{{"podSelector", {{"matchLabels", labels}}}}});
}

Json operatorPods(const std::string& operatorNamespace) {
    Json space = Json::object();
    if (!operatorNamespace.empty()) {
        space = {{"matchLabels", {{kNamespaceName, operatorNamespace}}}};
    }
    return Json::array({{{"namespaceSelector", space},
                         {"podSelector", {{"matchLabels", {{kPartOf, kProduct}}}}}}});
}

std::string operatorNamespaceIn(const Json& policy) {
    auto labelOf = [](const Json& peer, const char* selector, const char* name) {
        const auto* labels = base::at(peer, std::string("/") + selector + "/matchLabels");
        return labels == nullptr ? "" : labels->value(name, "");
    };
    for (const auto& rule : base::arrayAt(policy, "/spec/ingress")) {
        for (const auto& peer : base::arrayAt(rule, "/from")) {
            if (labelOf(peer, "podSelector", kPartOf) == kProduct) {
                return labelOf(peer, "namespaceSelector", kNamespaceName);
            }
        }
    }
    return "";
}

Json closedTo(const ScalableApp& app, const std::string& name, const std::string& tier,
              const AllowedPorts& ports, const Environment& environment) {
    std::vector<Opening> openings{
        {.from = podsWith(selectorFor(app, tier))},
        {.ports = ports.application, .from = podsWith({{api::kAppLabel, app.name}})}};
    if (!ports.operator_.empty()) {
        openings.push_back(
            {.ports = ports.operator_, .from = operatorPods(environment.operatorNamespace)});
    }
    openings.insert(openings.end(), ports.further.begin(), ports.further.end());
    // An empty list of peers would admit everybody.
    if (!environment.scrapers.empty()) {
        openings.push_back({.ports = ports.metrics, .from = environment.scrapers});
        openings.back().ports.push_back(kExporterPort);
    }
    return openOnly(app, name, tier, openings);
}

Json scrapersSeen(const std::vector<Json>& children) {
    for (const auto& child : children) {
        for (const auto& rule : base::arrayAt(child, "/spec/ingress")) {
            const auto& ports = base::arrayAt(rule, "/ports");
            if (!ports.empty() && base::intAt(ports.back(), "/port") == kExporterPort) {
                return base::arrayAt(rule, "/from");
            }
        }
    }
    return Json::array();
}

}  // namespace plan
