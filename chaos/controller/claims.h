// Named locks that never block, so that a holder whose request hangs keeps no other worker waiting.
// The class is thread-safe, and an instance must outlive its claims.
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

    // Returns a claim on `name`, or null if the name is already claimed. The claim ends when the
    // pointer is destroyed, or after `longest`.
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
