// Detects a cache stampede: many requests rebuild the same entry after a flush (probe/pile_up.h).

#include "chaos/findings/checks.h"
#include "chaos/model/effect_kinds.h"
#include "chaos/model/harm.h"
#include "chaos/probe/tallies.h"

namespace chaos::findings {
namespace {

// The uncertainty of the cache flush's time, which is recorded only when the flushing pod ends.
constexpr std::chrono::seconds kFlushSeenWithin{5};
constexpr int64_t kFewestPiledUp = 3;

}  // namespace

std::string cacheStampede(const Observation& seen) {
    const auto& status = seen.status;
    if (status.effects.empty() || status.effects.front().kind != effects::kFlushPod ||
        !status.observedUntil) {
        return "";
    }
    const auto flushedBy = status.effects.front().appliedAt;
    if (!flushedBy) {
        return "";
    }
    const auto from = *flushedBy - kFlushSeenWithin;
    const auto first = probes::over(seen.series, from, *flushedBy + kFlushSeenWithin);
    const auto all = probes::over(seen.series, from, *status.observedUntil);
    const auto usual = run::usualIn(seen.series, status);
    const auto piledUp = tallyOf(all, probe::kPiledUp);
    // A request has piled up if it still waits while later ones are served. Timeouts count too: if
    // rebuilding the cache entry is very slow, requests time out before any later one is served.
    const bool beganWithFlush = tallyOf(first, probe::kPiledUp) > 0 ||
                                countOf(first, probe::Outcome::Timeout) >= kFewestPiledUp;
    if (!beganWithFlush || piledUp < kFewestPiledUp ||
        tallyOf(probes::over(seen.series, status.steadySince.value_or(from), from),
                probe::kPiledUp) > 0) {
        return "";
    }
    const auto failed = run::exceedsUsual({all.sent, all.failed()}, {usual.sent, usual.failed()})
                            ? all.failed()
                            : 0;
    return "after the cache was emptied, " + std::to_string(piledUp) +
           " requests for the same page were still waiting when later ones were served at once" +
           (failed == 0 ? "" : ", and " + std::to_string(failed) + " requests failed");
}

}  // namespace chaos::findings
