// The fields of `spec.cache`: Redis for cached data and for sessions.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "api/default_images.h"
#include "api/fields.h"
#include "api/pod_fields.h"

namespace api {

enum class CachePurpose { Cache, Session, CacheAndSession };
enum class CachePersistence { None, AppendOnly };

struct Cache {
    std::string image = kRedisImage;
    CachePurpose purpose = CachePurpose::Cache;
    bool highlyAvailable = true;  // three members with Sentinel instead of one
    int64_t memoryMiB = 256;      // the container's memory limit
    std::string evictionPolicy;   // empty: the default for the purpose
    int64_t ttlSeconds = 300;     // passed to the application; Redis has no global TTL
    std::optional<CachePersistence> persistence;  // empty: the default for the purpose
    int64_t failoverAfterSeconds = 3;
    Storage storage;  // a size of 0: derived from memoryMiB
    std::vector<NameValue> parameters;
    Overrides overrides;
    std::string proxyImage = kHaproxyImage;  // the HAProxy sidecar; not in the spec
    // The next two are not in the spec. readWorkers() derives them for the set of `purpose: Cache`. The
    // first is true if a worker names `redis.lists` in that set. The second is also true for a worker
    // that does not say where its jobs are.
    bool holdsJobs = false;
    bool mayHoldJobs = false;
    bool sessionsMayHoldJobs = false;  // like `mayHoldJobs`, for the session store
    bool operator==(const Cache&) const = default;
};

void readCache(Fields& spec, std::optional<Cache>& out);

}  // namespace api
