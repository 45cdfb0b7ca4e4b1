// Turns counters that pods report, such as cache hits, into metrics of their application. Each tier
// defines which poll responses hold counters and which metrics they feed (plan/tier.h). A pod's
// counters reset when it restarts. Thread-safe.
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

class CountTracker {
  public:
    explicit CountTracker(runtime::Metrics& metrics);

    // Adds the new counts to the metrics, and returns the recent increase of each pod's counters.
    std::map<std::string, plan::Counts> record(const kube::ObjectKey& key,
                                               const api::ScalableApp& app,
                                               const plan::Observed& observed);
    // Records a poll response that arrived between reconciles. Returns true if the tier's recent
    // counts have started or stopped indicating a problem (`Tier::countsAreAlarming`).
    bool add(const kube::ObjectKey& key, const plan::PodRequest& poll,
             const plan::PodAnswer& answer, base::WallTime now);
    void forget(const kube::ObjectKey& app);

  private:
    // Three readings of one counter: the latest, and those at the start of the previous (`older`)
    // and current (`newer`) time window. The recent increase is `last` minus `older`.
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
    // The counter readings, by app and tier and then by pod.
    std::map<std::pair<kube::ObjectKey, std::string>, std::map<std::string, Page>> pages_;
    std::set<std::pair<kube::ObjectKey, std::string>> alarming_;
};

}  // namespace reconcile
