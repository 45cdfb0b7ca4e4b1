// What the cache tier is made of: one set of Redis for what can be looked up again, another one for
// visitors' sessions. They never share one: what a full cache lets go of would log visitors out.
//
//   for (const CacheSet& set : plan::cacheSets(app)) {
//       set.name;                                  // "shop-redis"
//       plan::addressesOf(set, observed);          // of its members, once their Services have one
//       plan::viewOf(set, observed).primary;       // "shop-redis-0"
//   }
//
// Thread safety: pure functions.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "api/labels.h"
#include "plan/stateful/member_set.h"
#include "plan/tier.h"

namespace plan {

inline constexpr const char* kCacheTier = "cache";
inline constexpr const char* kCacheCondition = "CacheReady";
using api::kSetLabel;
inline constexpr const char* kSessions = "sessions";
inline constexpr int64_t kRedisPort = 6379;
inline constexpr int64_t kJoiningPort = 6378;  // of members that have yet to get the data
inline constexpr int64_t kSentinelPort = 26379;
inline constexpr int64_t kPrimaryPort = 6380;  // of the proxy in each pod
inline constexpr int64_t kReplicaPort = 6381;
inline constexpr int64_t kMembersPort = 6382;

// On a set's headless Service while its StatefulSet is replaced with one that has PVCs. In between,
// the operator sees neither a StatefulSet nor pods, so the value says which logins the members have.
inline constexpr const char* kSuccessionAnnotation = "scalableapp.dev/replacing-statefulset";
inline constexpr const char* kSharedLogin = "shared-login";
inline constexpr const char* kSeparateLogins = "separate-logins";

struct CacheSet {
    std::string name;      // of the StatefulSet; names of its Services begin with it
    std::string type;      // "cache", "sessions": of its binding, its password and its pods' label
    std::string secret;    // of the binding
    int64_t members = 3;   // with a fixed address each
    int64_t replicas = 3;  // of them, that are to run
    int64_t memoryMiB = 0;
    std::string eviction;  // as in the spec: "AllKeysLRU"
    bool persistent = false;
    int64_t storageGiB = 0;  // as in the spec; 0: not given
    std::string storageClass = {};
    bool holdsJobs = false;     // it is the cache, and a worker's lists are in it
    bool lacksVolumes = false;  // it is persistent, but runs without PVCs so far (changes.h)
};

// What its pods say of it.
struct CacheView {
    bool known = false;    // one of them answered
    std::string primary;   // the pod that takes writes; empty: none
    int64_t replicas = 0;  // in step with it
};

std::vector<CacheSet> cacheSets(const api::ScalableApp& app);

// Room for what is there, what is written anew and a copy from the primary.
inline int64_t volumeGiB(const CacheSet& set) {
    return std::max(set.storageGiB, set.memoryMiB * 3 / 1024 + 1);
}

// Returns the eviction policy that the spec's `cache` has by itself, whatever the workers are.
std::string plainEvictionOf(const api::Cache& cache);

MemberSet memberSetOf(const CacheSet& set);

// "shop-redis-0", of a pod and of the Service that gives it a fixed address.
std::string memberName(const CacheSet& set, int64_t place);

// By what name sentinels know it, unlike that of any other set in the cluster.
std::string setName(const api::ScalableApp& app, const CacheSet& set);

const base::Json* statefulSetOf(const CacheSet& set, const Observed& observed);
std::vector<const base::Json*> childrenOf(const CacheSet& set, const Observed& observed);
std::vector<const base::Json*> podsOf(const CacheSet& set, const Observed& observed);

// Returns the value of kSuccessionAnnotation. Empty: the StatefulSet is not being replaced.
std::string successionOf(const CacheSet& set, const Observed& observed);

// A variable of the Redis container of a pod or a pod template. Empty if it comes from a Secret.
std::optional<std::string> podVariable(const base::Json& pod, const std::string& name);

// Whether administration, replication and Sentinel have their own logins. A set keeps what it was
// created with, because old and new members have to log in to each other during a rolling restart.
bool hasSeparateLogins(const CacheSet& set, const Observed& observed);

// For the operator's polls. It cannot derive the application's password after a rotation.
Login operatorLogin(const CacheSet& set, const Observed& observed);

// The Secret with those logins. The application's pods do not get it.
inline std::string loginsSecret(const CacheSet& set) {
    return set.secret + "-admin";
}

// In order; a deleted Service keeps its address. Empty: not all are known yet, or it is a set of one.
std::vector<std::string> addressesOf(const CacheSet& set, const Observed& observed);

// Returns `request` as Redis commands for the primary of the last status, if that pod is ready.
std::vector<PodRequest> askPrimary(const api::ScalableApp& app, const CacheSet& set,
                                   const Observed& observed, PodRequest request);

std::vector<PodRequest> cachePolls(const api::ScalableApp& app, const Observed& observed);
CacheView viewOf(const CacheSet& set, const Observed& observed);

}  // namespace plan
