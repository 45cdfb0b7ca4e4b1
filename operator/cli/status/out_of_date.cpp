#include "cli/status/out_of_date.h"

#include <chrono>
#include <format>
#include <map>

#include "api/labels.h"
#include "api/object.h"
#include "api/pod.h"
#include "base/text.h"
#include "cli/common/pod_state.h"

namespace cli {
namespace {

// How long the status may lag behind the pods: enough to elect a new operator leader and reconcile.
constexpr std::chrono::seconds kLongestStatusLag{30};

// Whether a pod has been unready since before `limit`. A terminating pod counts as ready while its
// Ready condition is True, as it does in a StatefulSet's status.
bool wasUnreadyBefore(const base::Json& pod, base::WallTime limit) {
    const auto* ready = api::conditionOf(pod, "Ready");
    base::WallTime since;
    return (ready == nullptr || base::viewAt(*ready, "/status") != "True") &&
           base::parseTime(ready == nullptr ? base::viewAt(pod, "/metadata/creationTimestamp")
                                            : base::viewAt(*ready, "/lastTransitionTime"),
                           since) &&
           since < limit;
}

}  // namespace

std::string whyOutOfDate(const api::AppStatus& status, const std::vector<base::Json>& pods,
                         base::WallTime now) {
    struct SeenPods {
        int64_t all = 0;
        int64_t ready = 0;
        int64_t longUnready = 0;
    };
    std::map<std::string, SeenPods> tiers;
    for (const auto& pod : pods) {
        auto& counts = tiers[labelOf(pod, api::kTierLabel)];
        ++counts.all;
        counts.ready += api::isReadyPod(pod) ? 1 : 0;
        counts.longUnready += wasUnreadyBefore(pod, now - kLongestStatusLag) ? 1 : 0;
    }
    auto reported = status.podCounts();
    std::vector<std::string> out;
    for (const auto& [tier, counts] : tiers) {
        const auto stored = reported[tier].ready.value_or(0);
        // The status is out of date only if a pod has been unready for kLongestStatusLag. A lower
        // count of ready pods alone proves nothing, because a pod may have been deleted just now.
        if (counts.longUnready > 0 && stored > counts.all - counts.longUnready) {
            out.push_back(std::format("{} has {}, not {}", tier, counts.ready, stored));
        }
    }
    return out.empty() ? "" : "ready pods: " + base::join(out, "; ");
}

}  // namespace cli
