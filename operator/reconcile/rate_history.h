// Turns the totals that pods report into requests a second.
//
//   history.add(poll.id, totals, pending, now);
//   if (const auto rates = history.rates(now)) { ... }
//
// Differences are taken for each pod, so that one which starts or returns is no surge.
// Thread safety: none.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "base/clock.h"
#include "plan/types.h"

namespace reconcile {

class RateHistory {
  public:
    void add(const std::string& pod, const plan::RequestTotals& totals, double pending,
             base::WallTime now);
    std::optional<plan::RequestRates> rates(base::WallTime now) const;

  private:
    struct Reading {
        base::WallTime at;
        plan::RequestTotals totals;
        double pending = 0;
    };
    struct Increase {
        base::WallTime from;
        base::WallTime until;
        plan::RequestTotals by;
    };

    std::map<std::string, std::vector<Reading>> byPod_;  // the last four, oldest first
    // Also of pods that have gone, because their visitors now come through the others.
    std::vector<Increase> increases_;
};

}  // namespace reconcile
