// Tells each load balancer about new and terminating web pods sooner than DNS, which many clusters
// cache for 5 to 30 seconds. The operator lists the pods in an annotation of the balancer's pod.
// The kubelet writes the annotation to a file within a second, and a Lua script in HAProxy reads
// these lines (POOL is a poolName(), and TIME is a Unix time):
//
//   POOL ADDRESS PORT TIME     a pod ready since TIME: a temporary HAProxy server until DNS has it
//   POOL ADDRESS PORT -TIME    a terminating pod that is gone at TIME: gets no new requests
//   started ADDRESS:PORT TIME  the pod's container started at TIME
//
// With `started`, outliers.lua can tell a restarted container, which has to warm up again, from a
// pod that was only unready. The entries expire and DNS takes over, so the balancers also work
// without the operator. An HAProxy without Lua uses only DNS, and can be left without pods if a
// rollout replaces them faster than DNS updates.
//
// Replacing a temporary server by the one from DNS has two costs. With SourceIPHash, clients change
// pods twice, because the hash uses the server's number (`hash-key` would avoid that, but needs
// HAProxy 3.0). And the pod can briefly get twice the requests that `resilience.bulkhead` allows.
#pragma once

#include <cstdint>
#include <string>

#include "plan/types.h"

namespace plan {

inline constexpr const char* kPodsAnnotation = "scalableapp.dev/web-pods";
inline constexpr const char* kPodsFile = "/etc/scalableapp/web-pods";
inline constexpr const char* kPodsScriptFile = "/etc/scalableapp/web-pods.lua";

// Returns the name of a zone's pool of HAProxy servers, such as "web" or "zone-z1".
std::string poolName(const std::string& zone);

// Returns the value of kPodsAnnotation, with the most recently ready pods and the terminating ones.
// The text depends only on the pods, not on the current time.
std::string podsText(const Observed& observed);

// Returns the configuration of a pool's temporary servers, for pods that DNS does not list yet.
std::string newcomerServers(const std::string& pool, int64_t slots);

// Returns the Lua 5.3 script that reads kPodsFile. HAProxy 2.6 and later can load it.
std::string podsScript();

}  // namespace plan
