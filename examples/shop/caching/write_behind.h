// Write-behind: count in Redis, and add the sum to the source later, in one write.
//
//   shop::WriteBehind views(redis, "shop:views", 2s, addInDatabase);
//   views.add();
//
// Counts that are not yet flushed are lost if Redis fails, and a retry can count twice, so this
// pattern suits statistics but not money. Thread-safe.
#pragma once

#include <atomic>
#include <chrono>
#include <cstdint>
#include <functional>
#include <string>
#include <thread>

#include "shop/stores/redis.h"

namespace shop {

class WriteBehind {
  public:
    // Adds a sum to the source. Returns false if the write failed.
    using Store = std::function<bool(int64_t)>;

    WriteBehind(Redis* cache, std::string key, std::chrono::milliseconds every, Store store);

    // Adds one to the count. Without Redis, writes directly to the source. Returns false if both
    // fail.
    bool add();
    void flush();

  private:
    Redis* cache_;
    const std::string key_;
    const Store store_;
    std::atomic<bool> pending_ = false;
    std::jthread thread_;  // declared last because the thread uses the other members
};

}  // namespace shop
