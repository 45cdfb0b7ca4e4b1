// Describes an existing Deployment that `adopt` examines, and finds its Services, Ingresses and so
// on. Returned pointers and references point into the arguments.
#pragma once

#include <string>
#include <vector>

#include "base/json.h"

namespace cli::adopt {

// The Deployment, and all objects of the other kinds in its namespace, as read from the API server.
struct Running {
    base::Json deployment;
    std::vector<base::Json> services = {};
    std::vector<base::Json> ingresses = {};
    std::vector<base::Json> autoscalers = {};
    std::vector<base::Json> budgets = {};
    std::vector<base::Json> replicaSets = {};
};

// Where requests to the Deployment's pods arrive.
struct Entrance {
    const base::Json* service = nullptr;  // null if no Service selects the pods
    std::string container;                // the container that serves the requests
    int64_t port = 0;
};

std::string nameOf(const base::Json& object);
// Returns the map at `pointer`, such as labels or annotations. The map is empty if it is missing.
const base::Json& mapAt(const base::Json& object, const std::string& pointer);

// Whether a Service's selector matches a pod's labels. An empty selector matches no pod, because
// the endpoints of such a Service are managed externally.
bool selects(const base::Json& selector, const base::Json& labels);

std::vector<const base::Json*> servicesOf(const Running& running);
std::vector<const base::Json*> ingressesTo(const Running& running, const std::string& service);
const base::Json* autoscalerOf(const Running& running);
std::vector<const base::Json*> budgetsOf(const Running& running);
// Returns the names of the Deployment's ReplicaSets that have pods.
std::vector<std::string> replicaSetsOf(const Running& running);

Entrance entranceOf(const Running& running);

}  // namespace cli::adopt
