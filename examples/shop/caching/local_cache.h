// A local cache in front of Redis: each pod keeps a hot value for a moment, so that one key does not
// take all of Redis's CPU. Pods can disagree for that long.
//
//   shop::LocalCache local(1s);
//   const auto value = local.get(readFromRedis, std::chrono::steady_clock::now());
//
// Thread safety: any thread. Concurrent misses wait for one load.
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
        // A failure is kept too, or those that waited would each wait for a timeout of their own.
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
