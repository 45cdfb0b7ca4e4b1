// A local cache in front of Redis. Each pod keeps a hot value briefly, so that one key does not use
// all of Redis's CPU. Pods can disagree until the TTL expires.
//
// Thread-safe. Concurrent misses wait for a single load.
#pragma once

#include <chrono>
#include <mutex>
#include <optional>
#include <string>

#include "shop/caching/cache_aside.h"

namespace shop {

class LocalCache {
  public:
    explicit LocalCache(std::chrono::milliseconds ttl) : ttl_(ttl) {}

    std::optional<std::string> get(const Load& load, std::chrono::steady_clock::time_point now) {
        const std::lock_guard lock(mutex_);
        // A failed load is cached too. Otherwise each waiting thread would run into its own
        // timeout.
        if (now >= expires_) {
            value_ = load();
            expires_ = now + ttl_;
        }
        return value_;
    }

  private:
    const std::chrono::milliseconds ttl_;
    std::mutex mutex_;
    std::optional<std::string> value_;
    std::chrono::steady_clock::time_point expires_;
};

}  // namespace shop
