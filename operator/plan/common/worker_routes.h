// The load balancers' routes to workers with `http.path` or `http.host`.
//
// Balancers and workers roll out independently. So the balancers keep their routes until the workers
// of the new ones serve, and a worker stays until no balancer has a route to it. A balancer's routes
// are in an annotation of its pod. Thread safety: pure functions.
#pragma once

#include <string>
#include <vector>

#include "api/scalable_app.h"
#include "base/json.h"
#include "plan/types.h"

namespace plan {

inline constexpr const char* kRoutesAnnotation = "scalableapp.dev/worker-routes";

// An empty host or path matches every one.
struct WorkerRoute {
    std::string worker;
    std::string host;
    std::string path;
    bool operator==(const WorkerRoute&) const = default;
};

// Of the worker's Deployment and Service.
std::string workerName(const api::ScalableApp& app, const std::string& worker);

// Whether a child has the label of a worker with `http`.
bool isOfHttpWorker(const base::Json& child);

// What the balancers should have now, most specific first.
std::vector<WorkerRoute> routesToWorkers(const api::ScalableApp& app, const Observed& observed);

// The value of kRoutesAnnotation.
std::string routesText(const std::vector<WorkerRoute>& routes);

// The objects of the workers to which a balancer may still send requests.
std::vector<const base::Json*> objectsBehindRoutes(const Observed& observed);

}  // namespace plan
