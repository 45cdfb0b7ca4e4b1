// Locks by name that nobody waits for, so that a holder whose request hangs keeps no worker busy.
//
//   const auto claim = claims.take("shop-ns/shop", 2s);
//   if (!claim) { come back later }
//
// Thread safety: from any thread. It must outlive its claims.
#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <memory>
#include <mutex>
#include <string>

#include "base/clock.h"

namespace chaos {

class Claims {
  public:
    explicit Claims(const base::Clock& clock) : clock_(clock) {}

    // Null if somebody else has it. It ends with the pointer, or after `longest`.
    std::shared_ptr<void> take(const std::string& name, std::chrono::seconds longest);

  private:
    struct Held {
        uint64_t number = 0;
        base::SteadyTime until;
    };

    const base::Clock& clock_;
    std::mutex mutex_;
    std::map<std::string, Held> held_;
    uint64_t lastNumber_ = 0;
};

}  // namespace chaos
