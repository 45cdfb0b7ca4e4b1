// The load balancers' routes to workers with `http.path` or `http.host`.
//
// Load balancers and workers roll out independently. So the load balancers keep their old routes
// until the workers of the new routes serve, and a worker stays until no load balancer has a route
// to it. An annotation on each load balancer pod records its routes.
#pragma once

#include <string>
#include <vector>

#include "api/scalable_app.h"
#include "base/json.h"
#include "plan/types.h"

namespace plan {

inline constexpr const char* kRoutesAnnotation = "scalableapp.dev/worker-routes";

// A route to a worker. An empty host or path matches every request.
struct WorkerRoute {
    std::string worker;
    std::string host;
    std::string path;
    bool operator==(const WorkerRoute&) const = default;
};

// Returns the name of the worker's Deployment and Service.
std::string workerName(const api::ScalableApp& app, const std::string& worker);

bool isOfHttpWorker(const base::Json& child);

// Returns the routes that the load balancers should have now, most specific first.
std::vector<WorkerRoute> routesToWorkers(const api::ScalableApp& app, const Observed& observed);

// Returns the routes as the value of kRoutesAnnotation.
std::string routesText(const std::vector<WorkerRoute>& routes);

// Returns the objects of the workers to which a load balancer may still send requests.
std::vector<const base::Json*> objectsBehindRoutes(const Observed& observed);

}  // namespace plan
