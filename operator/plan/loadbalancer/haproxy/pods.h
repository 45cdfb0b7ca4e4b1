// The list of new and terminating web pods that the operator gives each load balancer. It
// supplements DNS, whose responses many clusters cache for 5 to 30 seconds.
//
// Each line has a pod's pool, address and port, and either the Unix time since which the pod is
// ready or, with a minus sign, the time at which it will be gone. The kubelet writes the annotation
// to a file within a second, and a Lua script reads it. A new pod gets a temporary server until DNS
// lists it, and a terminating pod gets no new requests. DNS stays authoritative: entries expire, so
// nothing depends on the operator, and an HAProxy without Lua follows DNS alone.
//
// A line "started ADDRESS:PORT TIME" lets outlier detection tell a restarted container, which has
// to warm up again, from a pod that was only unready.
//
// The move from the temporary server to the one from DNS has two costs. With SourceIPHash, clients
// move twice, because a server's number decides its place on the ring (`hash-key` needs 3.0). With
// a bulkhead, the pod can briefly get twice its limit. Waiting for DNS instead would leave a
// rollout without pods wherever DNS is slower than the rollout.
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

// Returns the script that reads the list. It is in Lua 5.3, which HAProxy 2.6 and later can load.
std::string podsScript();

}  // namespace plan
