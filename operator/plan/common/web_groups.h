// The web tier's Deployments (a single one, or one for each named zone), and the handover from one
// set of Deployments to another without a loss of capacity.
//
// A Deployment is "leaving" when the spec no longer needs it, for example because its zone was
// drained or removed. It keeps serving unchanged until the others have the full capacity.
//
// A zone is "lost" when none of its pods is ready (lost_zones.h). It keeps its replica count, and
// the other zones add that many pods. A Handover points into `observed`, and must not outlive it.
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
    // The replica count to set now, if the spec has a fixed count. A zone is not scaled down until
    // all zones have enough serving pods.
    int64_t count = 0;
    int64_t present = 0;  // the replica count that the Deployment has now
    // Whether the Deployment exists with zero replicas. An autoscaler never scales up from zero.
    bool atZero = false;
    bool lost = false;  // the zone is lost, and the other zones have its share for now
};

struct Handover {
    // The web Deployments that the spec needs, in the order of its zones. While `leaving` is not
    // empty, their minimum (`least`) is raised so that they can replace the leaving pods.
    std::vector<WebGroup> groups;
    std::vector<const base::Json*> leaving;  // the Deployments that are to be removed
    // The number of pods that must serve in `groups` before a Deployment in `leaving` is removed.
    // It is 0 if `leaving` is empty.
    int64_t total = 0;
    bool covered = true;
    // When to reconcile again, because the result may change with time alone.
    std::optional<std::chrono::milliseconds> requeueAfter = {};

    std::set<std::string> lost() const;
};

inline constexpr const char* kHandoverAnnotation = "scalableapp.dev/handover-replicas";

// Returns the name of a zone's web Deployment. Pass an empty zone for an application without zones.
std::string webName(const api::ScalableApp& app, const std::string& zone);

// Describes the web Deployments that the spec needs if the zones in `lost` are down.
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

std::string zoneOf(const base::Json& child);

}  // namespace plan
