// What a spec says about the application's cache and its visitors' sessions.
//
//   std::optional<api::Cache> cache;
//   api::readCache(spec, cache);     // spec.cache, with every default filled in
//
// Thread safety: plain values, pure functions.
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
    bool highlyAvailable = true;  // three members with Sentinel; else a single one
    int64_t memoryMiB = 256;      // the container's limit
    std::string evictionPolicy;   // as in the spec; empty: as safe as the purpose needs
    int64_t ttlSeconds = 300;     // published to the application: Redis has none for all keys
    std::optional<CachePersistence> persistence;  // none: as safe as the purpose needs
    int64_t failoverAfterSeconds = 3;
    Storage storage;  // a size of 0: derived from memoryMiB
    std::vector<NameValue> parameters;
    Overrides overrides;
    std::string proxyImage = kHaproxyImage;  // no field: the HAProxy beside each member
    // No fields: readWorkers() derives both for the set of `purpose: Cache`. The first is true if a
    // worker names `redis.lists` in that set. The second is also true for a worker that does not say
    // where its jobs are.
    bool holdsJobs = false;
    bool mayHoldJobs = false;
    bool sessionsMayHoldJobs = false;  // as `mayHoldJobs`, for the session store
    bool operator==(const Cache&) const = default;
};

void readCache(Fields& spec, std::optional<Cache>& out);

}  // namespace api
