// The status of the cache, the queue and the bucket. servers.cpp describes each field.
#pragma once

#include "api/status/fields.h"
#include "api/status/sets.h"

namespace api {

struct CacheStatus {
    int64_t members = 0;
    int64_t ready = 0;
    std::string summary = {};
    std::string primary = {};
    void declare(StatusFields& f);
};

struct QueueStatus {
    int64_t replicas = 0;
    int64_t ready = 0;
    std::string summary = {};
    std::string primary = {};
    void declare(StatusFields& f);
};

struct RestoredFiles {
    std::string copy = {};
    std::string takenAt = {};
    std::optional<int64_t> gapSeconds = {};
    std::optional<int64_t> files = {};
    void declare(StatusFields& f);
};

struct BucketStatus {
    std::string summary = {};
    std::string secretName = {};
    std::string url = {};
    std::optional<int64_t> usedPercent = {};
    Part<RestoredFiles> restored = {};
    bool isExternal() const { return summary == "external"; }
    void declare(StatusFields& f);
};

}  // namespace api
