// The places on the request's way where a run looks beside the public Service, so that a fault is
// seen where it hurts: pods that fail behind a balancer that hides it, edges that serve what the
// balancer no longer has.
//
//   for (const auto& place : probes::placesOf(*seen.app, seen.pods, spec.load.path)) {
//       place.name;   // "loadBalancer", "web", "web-z1"
//       place.url;    // "http://shop-origin.ns.svc/"
//   }
//
// The public Service itself is none of them: what visitors meet is judged, what is seen elsewhere
// only tells. An application whose public Service leads straight to its web pods has no other
// place, unless a zone of it is cut off.
// Thread safety: pure.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "api/chaos.h"
#include "chaos/pods/pod.h"
#include "chaos/topology/topology.h"

namespace chaos::probes {

// Zones beyond those are not looked at one by one.
inline constexpr size_t kMostPlaces = 12;

std::string urlOfPod(const topology::Pod& pod, int64_t port, const std::string& path);

// `cutOff`: a zone whose pods are to be cut off. A public Service may keep visitors in their own
// zone, so one web pod there is asked itself where no other place leads there.
std::vector<Place> placesOf(const topology::App& app, const std::vector<topology::Pod>& pods,
                            const std::string& path, const std::string& cutOff = "");

// The workers whose route matches a request of this load for `path`.
std::set<std::string> workersFor(const topology::App& app, const api::ChaosLoad& load,
                                 const std::string& path);

// Whether the load balancer routes the load to a worker, so that web pods could not answer it.
bool goesToWorker(const topology::App& app, const api::ChaosLoad& load);

// The headers of requests to the public Service and to every place. An application that names a
// Host for its health check probably rejects other names, so that Host is the default.
std::map<std::string, std::string> headersOf(const topology::App& app, const api::ChaosLoad& load);

// Sets what the pod sends and which responses it accepts, including those headers.
void describeRequests(const topology::App& app, const api::ChaosLoad& load, PodRequest& pod);

// Requests a second for each place beside `load` of visitors: enough to see an outage of a second,
// too little to be one.
int rateOf(int load);

}  // namespace chaos::probes
