// Detects jobs that are lost or done twice, by comparing the closing check's counts with the
// journeys.
#include <algorithm>

#include "chaos/findings/checks.h"
#include "chaos/verdict/recovery.h"

namespace chaos::findings {
namespace {

// How long a count must be unchanged before jobs count as lost. Slow workers keep raising it.
constexpr std::chrono::seconds kCountStoodFor{8};

const run::Closing* failedClosing(const Observation& seen) {
    const auto& recovery = seen.status.recovery;
    return recovery && recovery->closing &&
                   recovery->closing->outcome == run::ClosingOutcome::Failed
               ? &*recovery->closing
               : nullptr;
}

// Whether missing jobs may still be queued for a worker that lost its server, and so are not lost.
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
