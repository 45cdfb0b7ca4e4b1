// The shop's business metrics, in the Prometheus text format. Thread-safe.
#pragma once

#include <atomic>
#include <cstdint>
#include <optional>
#include <string>

namespace shop {

class Metrics {
  public:
    void addOrder(int64_t cents);
    // Orders are counted per pod. Active users come from the shared session store, so every pod
    // reports the same number, or none while the store is down.
    std::string text(std::optional<int64_t> activeUsers) const;

  private:
    std::atomic<int64_t> orders_ = 0;
    std::atomic<int64_t> cents_ = 0;
};

}  // namespace shop
