// Cache-aside: read Redis, and on a miss read the source and store the result.
//
//   const auto page = shop::cacheAside(redis, "shop:products", 300s, readFromDatabase);
//
// Thread safety: any thread.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include "shop/stores/redis.h"

namespace shop {

// Loads a value from the source. Returns nullopt if the source does not respond.
using Load = std::function<std::optional<std::string>()>;

struct Cached {
    std::string value;
    bool hit = false;
    int64_t secondsLeft = 0;  // the remaining TTL on a cache hit
};

// Returns the value of `key`, or nullopt if neither the cache nor the source has it. `cache` may be
// null.
std::optional<Cached> cacheAside(Redis* cache, const std::string& key, std::chrono::seconds ttl,
                                 const Load& load);

}  // namespace shop
