// Write-behind: count in Redis, and add the sum to the source later, in one write.
//
//   shop::WriteBehind views(redis, "shop:views", 2s, addInDatabase);
//   views.add();
//
// A count that only Redis has is lost with it, and a retry can count twice, so this suits
// statistics and not money. Thread safety: any thread.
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
    // False: the source did not take the sum.
    using Store = std::function<bool(int64_t)>;

    WriteBehind(Redis* cache, std::string key, std::chrono::milliseconds every, Store store);

    // Without Redis it writes the source at once. False: neither answers.
    bool add();
    void flush();

  private:
    Redis* cache_;
    const std::string key_;
    const Store store_;
    std::atomic<bool> pending_ = false;
    std::jthread thread_;  // the last: it uses the others
};

}  // namespace shop
