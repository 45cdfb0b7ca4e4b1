// Write-through: write the source and then Redis, so that the next read is a hit with the new
// value.
#pragma once

#include <chrono>
#include <functional>
#include <string>

#include "shop/stores/redis.h"

namespace shop {

// Returns false if the source did not confirm the write. The TTL limits how long the cache can be
// stale if Redis misses a write or receives two writes out of order.
inline bool writeThrough(Redis* cache, const std::string& key, std::chrono::seconds ttl,
                         const std::string& value, const std::function<bool()>& store) {
    const bool stored = store();
    if (cache != nullptr) {
        // A write without a confirmation may still have been committed.
        cache->run({stored ? Redis::Command{"SET", key, value, "EX", std::to_string(ttl.count())}
                           : Redis::Command{"DEL", key}});
    }
    return stored;
}

}  // namespace shop
