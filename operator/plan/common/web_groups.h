// The web tier's Deployments (a single one, or one for each named zone), and the handover from one
// set of Deployments to another without a loss of capacity.
//
// A Deployment is leaving when the spec no longer needs it, because its zone was drained or
// removed, or zones were introduced or dropped. It keeps serving unchanged until the other
// Deployments have the full capacity. A lost zone (lost_zones.h) keeps its share, and the other
// zones get that share in addition. A Handover points into the observed children.
#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "api/scalable_app.h"
#include "base/json.h"
#include "plan/types.h"

namespace plan {

struct WebGroup {
    std::string zone;  // empty if the spec names no zones
    std::string name;  // the name of the group's Deployment, autoscaler and disruption budget
    int64_t least = 0;
    int64_t most = 0;
    // The replica count to set now, if the spec has a fixed count. No zone gives up a pod before
    // the other zones serve.
    int64_t count = 0;
    int64_t present = 0;  // the replica count that the Deployment has now
    // Whether the Deployment exists with zero replicas. An autoscaler never scales up from zero.
    bool atZero = false;
    bool lost = false;  // the zone is lost, and the other zones have its share for now
};

struct Handover {
    // The groups that the spec asks for, in its order. While a Deployment is leaving, their `least`
    // also covers its capacity.
    std::vector<WebGroup> groups;
    std::vector<const base::Json*> leaving;  // the Deployments that are to be removed
    // The number of pods that the groups must have serving before a leaving Deployment is removed.
    // It is 0 if none is leaving.
    int64_t total = 0;
    bool covered = true;
    // When to reconcile again, because the result may change with time alone.
    std::optional<std::chrono::milliseconds> requeueAfter = {};

    std::set<std::string> lost() const;  // returns the names of the lost zones
};

inline constexpr const char* kHandoverAnnotation = "scalableapp.dev/handover-replicas";

// Returns the name of a zone's web Deployment. Pass an empty zone for an application without zones.
std::string webName(const api::ScalableApp& app, const std::string& zone);

// Returns the groups that follow from the spec and the names of the lost zones alone.
std::vector<WebGroup> webGroups(const api::ScalableApp& app,
                                const std::set<std::string>& lost = {});

Handover handoverOf(const api::ScalableApp& app, const Observed& observed);

// Returns, by zone, the most web pods that the zone may need after another zone is lost. An
// application without zones has one entry with an empty name.
std::map<std::string, int64_t> roomsOf(const api::ScalableApp& app);

// Returns the weights of all zones in the spec's order. A lost zone has the weight 0.
std::vector<int64_t> zoneWeights(const api::ScalableApp& app, const std::set<std::string>& lost);

// Returns the minimum number of web pods in all zones together. With autoscaling, each zone's
// autoscaler keeps at least one pod.
int64_t leastPods(const api::ScalableApp& app);

// Returns the value of the child's zone label, or "" if it has none.
std::string zoneOf(const base::Json& child);

}  // namespace plan
