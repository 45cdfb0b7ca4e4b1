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

// Empty: the source does not answer.
using Load = std::function<std::optional<std::string>()>;

struct Cached {
    std::string value;
    bool hit = false;
    int64_t secondsLeft = 0;  // of a hit
};

// `cache` may be null. Empty: neither the cache nor the source has the value.
std::optional<Cached> cacheAside(Redis* cache, const std::string& key, std::chrono::seconds ttl,
                                 const Load& load);

}  // namespace shop
