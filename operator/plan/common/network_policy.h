// Builds the NetworkPolicies that limit who may reach a tier's pods. They do not block the
// kubelet's probes, which come from the node.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "api/scalable_app.h"
#include "base/json.h"
#include "plan/types.h"

namespace plan {

struct Opening {
    std::vector<int64_t> ports = {};  // empty: all ports
    base::Json from = nullptr;        // NetworkPolicy peers; null: any source
};

// Returns a NetworkPolicy that denies all ingress to the tier except the given openings.
base::Json openOnly(const api::ScalableApp& app, const std::string& name, const std::string& tier,
                    const std::vector<Opening>& openings);

// Returns NetworkPolicy peers for the pods with these labels in the application's namespace.
base::Json podsWith(const base::Json& labels);

// Returns NetworkPolicy peers for the operator's pods. An empty namespace matches any namespace.
base::Json operatorPods(const std::string& operatorNamespace);

// Returns the namespace from which this policy admits the operator, or "" if it names none.
std::string operatorNamespaceIn(const base::Json& policy);

struct AllowedPorts {
    std::vector<int64_t> application;  // for pods that run the application's own programs
    std::vector<int64_t> operator_;
    // The ports that metrics scrapers such as Prometheus may reach, besides the exporter's port.
    std::vector<int64_t> metrics = {};
    std::vector<Opening> further = {};
};

// Returns a NetworkPolicy that admits only the tier's own pods and the clients listed in `ports`.
base::Json closedTo(const api::ScalableApp& app, const std::string& name, const std::string& tier,
                    const AllowedPorts& ports, const Environment& environment);

// Returns the metrics scrapers that the operator's existing NetworkPolicies admit.
base::Json scrapersSeen(const std::vector<base::Json>& children);

}  // namespace plan
