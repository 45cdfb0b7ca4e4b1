// Judges whether the application works as it did before the fault: its requests, each journey, the
// ledger's writes, its pods and its workers.
//
// A few good seconds prove little, because one broken pod among many gets few requests. The number
// of requests judged therefore grows with the number of web pods. Errors at the steady state's rate
// are not harm.
#pragma once

#include <vector>

#include "chaos/model/seen.h"
#include "chaos/model/window.h"

namespace chaos::run {

struct Health {
    bool proven = false;       // enough was observed, and all of it was as before the fault
    std::vector<Harm> harm;    // the problems in the last seconds, without those that ended
    std::vector<Harm> doubts;  // the problems in the whole period that has to be healthy
};

// Judges the application's health from `from` on. Requires status.intentAt. `withBacklogs` says
// that the fault may have affected the workers, so that their backlogs count.
Health healthSince(base::WallTime from, const api::ChaosExperimentSpec& spec, const Seen& seen,
                   const Status& status, bool withBacklogs);

// Whether `now` has more failures than chance explains, at the rate of `usual`.
bool exceedsUsual(const probe::Tally& now, const probe::Tally& usual);

// Returns the window of `series` that covers the steady state. Requires status.intentAt.
probes::Window usualIn(const probe::Series& series, const Status& status);

// Whether a view's requests go straight to web pods, where no load balancer hides a broken one.
bool isOfWebPods(const probe::View& view);

}  // namespace chaos::run
