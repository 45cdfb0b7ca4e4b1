// Refresh-ahead: a value that is read in the second half of its TTL is loaded again in the
// background, so that no reader of a popular value waits for the source.
//
//   shop::RefreshAhead bestseller(redis, "shop:bestseller", 60s, slowQuery);
//   const auto found = bestseller.get();
//
// Thread safety: any thread.
#pragma once

#include <chrono>
#include <mutex>
#include <optional>
#include <string>
#include <thread>
#include <utility>

#include "shop/caching/cache_aside.h"

namespace shop {

class RefreshAhead {
  public:
    RefreshAhead(Redis* cache, std::string key, std::chrono::seconds ttl, Load load)
        : cache_(cache), key_(std::move(key)), ttl_(ttl), load_(std::move(load)) {}

    std::optional<Cached> get();

  private:
    Redis* cache_;
    const std::string key_;
    const std::chrono::seconds ttl_;
    const Load load_;
    std::mutex mutex_;
    std::jthread refresh_;  // declared last because the thread uses the other members
};

}  // namespace shop
