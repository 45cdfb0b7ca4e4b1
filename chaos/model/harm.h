// Judges whether the application works as it did before the fault: its requests, each journey (a
// scripted visit), the run's test writes, its pods and its workers.
//
// A few good seconds prove little, because one broken pod among many gets few requests. The number
// of requests judged therefore grows with the number of web pods. Errors do not count as harm if
// they are no more frequent than in the steady state, the healthy period before the fault.
#pragma once

#include <vector>

#include "chaos/model/seen.h"
#include "chaos/model/window.h"

namespace chaos::run {

struct Health {
    bool proven = false;     // true if there is enough data, and it is as good as before the fault
    std::vector<Harm> harm;  // the problems that were still present in the last seconds
    std::vector<Harm> doubts;  // all problems in the judged period, even those that have ended
};

// Judges the application's health since `from`. status.intentAt, the fault's start, must be set.
// Pass `withBacklogs` if the fault may have affected the workers, so that piled-up jobs count too.
Health healthSince(base::WallTime from, const api::ChaosExperimentSpec& spec, const Seen& seen,
                   const Status& status, bool withBacklogs);

// Whether the failure rate of `now` exceeds that of `usual` by more than chance explains.
bool exceedsUsual(const probe::Tally& now, const probe::Tally& usual);

// Returns the results of `series` for the healthy period before the fault. Needs status.intentAt.
probes::Window usualIn(const probe::Series& series, const Status& status);

// Whether the probe's `view` (an address that it calls) leads straight to web pods, so that no load
// balancer hides a broken pod.
bool isOfWebPods(const probe::View& view);

}  // namespace chaos::run
