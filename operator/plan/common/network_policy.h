// Who may reach the pods of a tier: NetworkPolicies, for clusters whose network enforces them.
//
//   out.objects.push_back(plan::closedTo(app, "shop-pg", "database", {.application = {5432}}, environment));
//   out.objects.push_back(plan::openOnly(app, "shop-edge", "cdn", {{.ports = {8080}}}));
//
// The kubelet's probes come from the node, which they do not keep out. Thread safety: pure functions.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "api/scalable_app.h"
#include "base/json.h"
#include "plan/types.h"

namespace plan {

struct Opening {
    std::vector<int64_t> ports = {};  // none: all
    base::Json from = nullptr;        // peers as in a NetworkPolicy; null: whoever comes
};

// Closes what no opening names.
base::Json openOnly(const api::ScalableApp& app, const std::string& name, const std::string& tier,
                    const std::vector<Opening>& openings);

// As peers: pods of the app's namespace with these labels.
base::Json podsWith(const base::Json& labels);

// As peers: the operator's pods. An empty namespace is not known: they may be anywhere.
base::Json operatorPods(const std::string& operatorNamespace);

// Their namespace, where this policy lets them in; else empty.
std::string operatorNamespaceIn(const base::Json& policy);

struct AllowedPorts {
    std::vector<int64_t> application;   // for pods that run the application's own programs
    std::vector<int64_t> operator_;     // for the operator
    std::vector<int64_t> metrics = {};  // for Environment::scrapers, beside the exporter's
    std::vector<Opening> further = {};
};

// Closes the tier's pods to all but each other, and whom the ports say.
base::Json closedTo(const api::ScalableApp& app, const std::string& name, const std::string& tier,
                    const AllowedPorts& ports, const Environment& environment);

// Environment::scrapers of the operator that made these children.
base::Json scrapersSeen(const std::vector<base::Json>& children);

}  // namespace plan
