// Detects background jobs that are lost or done twice. After the load, the application's job
// counters are compared with the number of simulated user journeys that should have raised them.
#include <algorithm>

#include "chaos/findings/checks.h"
#include "chaos/verdict/recovery.h"

namespace chaos::findings {
namespace {

// Slow workers may still raise a job counter, so jobs count as lost only once it has been unchanged
// for this long.
constexpr std::chrono::seconds kCountStoodFor{8};

const run::Closing* failedClosing(const Observation& seen) {
    const auto& recovery = seen.status.recovery;
    return recovery && recovery->closing &&
                   recovery->closing->outcome == run::ClosingOutcome::Failed
               ? &*recovery->closing
               : nullptr;
}

// Whether the missing jobs might still be queued rather than lost, because the fault cut the
// workers off from a server such as the database.
bool jobsMayStillWait(const Observation& seen) {
    const auto& status = seen.status;
    const bool replaced =
        status.recovery && std::ranges::any_of(status.recovery->repairs, [](const auto& one) {
            return one.isOfWorkers() && one.harm.worker.empty() && one.finishedAt;
        });
    const bool unseen =
        seen.app.hasOtherWorkers || status.backlogs.size() < seen.app.backlogs.size();
    return !serversOf(seen).empty() &&
           ((unseen && !replaced) ||
            std::ranges::any_of(status.backlogs, [](const auto& one) { return one.jobs > 0; }));
}

}  // namespace

std::string jobsLost(const Observation& seen) {
    const auto* closing = failedClosing(seen);
    if (closing == nullptr || !closing->changedAt || jobsMayStillWait(seen)) {
        return "";
    }
    for (const auto& count : closing->counts) {
        if (count.counted < count.succeeded &&
            closing->endedAt >= *closing->changedAt + kCountStoodFor) {
            return verdict::countText(count) + ", so " +
                   std::to_string(count.succeeded - count.counted) +
                   " were still missing when it had stopped rising";
        }
    }
    return "";
}

std::string jobsDoneTwice(const Observation& seen) {
    const auto* closing = failedClosing(seen);
    if (closing == nullptr) {
        return "";
    }
    for (const auto& count : closing->counts) {
        if (count.counted > count.begun) {
            return verdict::countText(count) + ", so at least " +
                   std::to_string(count.counted - count.begun) + " were done more than once";
        }
    }
    return "";
}

}  // namespace chaos::findings
