// The Deployments of the edge tier: a single one, or one for each named zone that has pods. The
// returned pointers point into `observed`.
#pragma once

#include <string>
#include <vector>

#include "api/scalable_app.h"
#include "base/json.h"
#include "plan/types.h"

namespace plan {

inline constexpr const char* kEdgeTier = "cdn";
inline constexpr const char* kEpochAnnotation = "scalableapp.dev/epoch";

struct EdgeGroup {
    std::string zone;  // empty if the spec names no zones
    std::string name;  // the Deployment's name, such as "shop-edge-z1"
};

// Returns the Deployments that the spec needs, which are none without `cdn`.
std::vector<EdgeGroup> edgeGroups(const api::ScalableApp& app);

std::string edgeName(const api::ScalableApp& app, const std::string& zone);
// Returns the name of the Service through which the edges reach the load balancer or the web pods.
std::string originName(const api::ScalableApp& app);

// Returns the edge Deployments that the spec no longer needs.
std::vector<const base::Json*> leavingEdges(const api::ScalableApp& app, const Observed& observed);

// Returns the edge pods that may serve requests: ready pods, and terminating pods within their
// grace period.
std::vector<const base::Json*> servingEdges(const Observed& observed);

// Returns the edge pods that run but are not ready, because they cannot reach the application yet.
std::vector<const base::Json*> startingEdges(const Observed& observed);

// Whether a pod has ended, or is still terminating after its grace period, as on a lost node.
bool hasExpiredGracePeriod(const base::Json& pod, base::WallTime now);

}  // namespace plan
