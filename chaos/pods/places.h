// Places are the addresses behind the public Service that a run also probes, such as
// "loadBalancer", "web" and "web-z1". They reveal failures that a load balancer or an edge cache
// hides.
//
// Only requests to the public Service count for the verdict; the results of places are
// informational. An application whose public Service leads directly to its web pods has no places,
// unless one of its zones is cut off.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "api/chaos.h"
#include "chaos/pods/pod.h"
#include "chaos/topology/topology.h"

namespace chaos::probes {

// The maximum number of places. Further zones are not probed separately.
inline constexpr size_t kMaxPlaces = 12;

std::string urlOfPod(const topology::Pod& pod, int64_t port, const std::string& path);

// Returns the places to probe. `cutOff` is a zone that the fault isolates. A Service may keep
// clients in their own zone, so one web pod there is probed directly unless another place leads
// there.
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

// Returns the request rate for each place, given the public rate `load`. It is high enough to show
// a one-second outage, and too low to cause one.
int rateOf(int load);

}  // namespace chaos::probes
