// What pods count themselves, such as answers out of a cache, becomes metrics of their application.
//
//   reconcile::CountBook book(metrics);
//   observed.countedLately = book.record(key, app, observed);    // adds what is new to the metrics
//
// A tier says which of its pods' answers have counts, and which metrics these are (plan/tier.h).
// Counts begin anew when a pod does. Thread safety: from any thread.
#pragma once

#include <map>
#include <mutex>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "base/clock.h"
#include "kube/interned.h"
#include "kube/object.h"
#include "plan/tier.h"
#include "runtime/metrics.h"

namespace reconcile {

class CountBook {
  public:
    explicit CountBook(runtime::Metrics& metrics);

    // What came to the counts of each pod lately.
    std::map<std::string, plan::Counts> record(const kube::ObjectKey& key,
                                               const api::ScalableApp& app,
                                               const plan::Observed& observed);
    // The same for one answer between reconciles. True: `Tier::countsAreAlarming` has changed.
    bool add(const kube::ObjectKey& key, const plan::PodRequest& poll,
             const plan::PodAnswer& answer, base::WallTime now);
    void forget(const kube::ObjectKey& app);

  private:
    // "Lately" is since the older of two readings.
    struct Readings {
        kube::Interned counter;
        int64_t last = 0;
        int64_t older = 0;
        int64_t newer = 0;
    };
    struct Page {
        std::vector<Readings> counters;
        base::WallTime newerAt;
        Readings of(const std::string& counter) const;
    };

    std::map<std::string, plan::Counts> turn(const kube::ObjectKey& app, const plan::Tier& tier,
                                             const std::map<std::string, plan::Counts>& counts,
                                             base::WallTime now);
    bool alarmChanged(const kube::ObjectKey& app, const plan::Tier& tier, base::WallTime now);
    void measure(const kube::ObjectKey& app, const plan::Tier& tier, const plan::Counts& more);
    void forget(const kube::ObjectKey& app, const plan::Tier& tier);

    runtime::ObjectSeries& metrics_;
    std::mutex mutex_;
    // By app and tier, then by pod.
    std::map<std::pair<kube::ObjectKey, std::string>, std::map<std::string, Page>> pages_;
    std::set<std::pair<kube::ObjectKey, std::string>> alarming_;
};

}  // namespace reconcile
