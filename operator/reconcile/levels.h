// The recent readings of the gauges that polls have (plan::Gauge).
//
//   observed.levels = book.record(key, polls, observed);      // in a reconcile
//   if (book.add(key, poll, answer, now)) { enqueue(key); }   // between reconciles
//
// Thread safety: from any thread.
#pragma once

#include <map>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "base/clock.h"
#include "kube/object.h"
#include "plan/plan.h"
#include "reconcile/rate_history.h"

namespace reconcile {

class LevelBook {
  public:
    // Also forgets the gauges and pods that `polls` no longer has.
    std::map<std::string, plan::Level> record(const kube::ObjectKey& app,
                                              const std::vector<plan::PodRequest>& polls,
                                              const plan::Observed& observed);
    // True: the gauge's digest has changed.
    bool add(const kube::ObjectKey& app, const plan::PodRequest& poll,
             const plan::PodAnswer& answer, base::WallTime now);
    void forget(const kube::ObjectKey& app);

  private:
    struct Reading {
        base::WallTime at;
        double value = 0;
    };
    struct History {
        base::WallTime since;                   // there has been no gap
        std::map<std::string, Reading> byPoll;  // the last one
        std::vector<Reading> sums;              // of all pods, oldest first
        std::vector<Reading> peaks;  // the means that no later one has reached, oldest first
        std::string digest;
        RateHistory rates = {};

        void add(const plan::PodRequest& poll, const plan::PodAnswer& answer, base::WallTime now);
        double mean() const;
        std::optional<plan::Level> level(const plan::Gauge& gauge, base::WallTime now) const;
    };

    std::mutex mutex_;
    std::map<kube::ObjectKey, std::map<std::string, History>> histories_;
};

}  // namespace reconcile
