// Whether the application works as it did before the fault: its requests, each journey, the ledger's
// records, its pods and its workers.
//
//   const auto health = run::healthSince(recovered, spec, seen, status);
//   if (health.proven) { ... } else if (!health.harm.empty()) { ... }
//
// A few good seconds prove little: one broken pod of many gets few requests. So the last requests
// that are judged grow in number with the web pods. A site's usual errors, as the steady state had
// them, are no harm.
// Thread safety: pure.
#pragma once

#include <vector>

#include "chaos/model/seen.h"
#include "chaos/model/window.h"

namespace chaos::run {

struct Health {
    bool proven = false;       // enough was seen, and all of it was as before
    std::vector<Harm> harm;    // in the last seconds. Errors that have ended are not in here
    std::vector<Harm> doubts;  // in all the seconds that have to be as before
};

// Judges nothing from before `from`. Precondition: status.intentAt.
// `withBacklogs`: the fault may have affected the workers.
Health healthSince(base::WallTime from, const api::ChaosExperimentSpec& spec, const Seen& seen,
                   const Status& status, bool withBacklogs);

// Whether `now` has more failures than chance explains, at the rate of `usual`.
bool exceedsUsual(const probe::Tally& now, const probe::Tally& usual);

// The steady state in that series. Precondition: status.intentAt.
probes::Window usualIn(const probe::Series& series, const Status& status);

// Whether a view's requests go straight to web pods, where no load balancer hides a broken one.
bool isOfWebPods(const probe::View& view);

}  // namespace chaos::run
