// Computes a chaos run's measurements from its status and the probe's per-second results.
//
// Outages and latencies use the probe's clock, and recovery times use the controller's. Both clocks
// are needed only to split the requests into before, during and after the fault. "During" is
// widened at each end by kClocksApart and to a whole second, so that it includes every affected
// request.
#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <vector>

#include "api/chaos_journey.h"
#include "chaos/model/status.h"
#include "chaos/model/window.h"
#include "chaos/probe/samples.h"

namespace chaos::run {

// The allowed skew between the probe's clock and the controller's. A larger one is reported.
inline constexpr std::chrono::seconds kClocksApart{2};

// Measures a run. `step` is the series of the requests that a LoadStep adds, which are judged
// together with the probe's. Requires status.intentAt and status.observedUntil.
Measurements measure(const Status& status, const probe::Series& series,
                     const probe::Series& step = {});

// Measures each journey. Requires status.intentAt and status.observedUntil.
std::vector<JourneyMeasure> measureJourneys(const std::vector<api::ChaosJourney>& journeys,
                                            const Status& status, const probe::Series& series,
                                            const probe::Series& step);

// Measures the test writes and their losses. Requires status.intentAt and status.observedUntil.
LedgerMeasure measureLedger(const Status& status, const probe::Series& series);

// Returns the traffic between `wellSince`, when the application became healthy, and a fault that
// starts at `intent`. The steady-state check and the verdict both use this window.
probes::Window beforeFault(base::WallTime wellSince, const probe::Series& series,
                           base::WallTime intent);

// Condenses the probe's per-second results to at most kMaxColumns entries, for the run's status. An
// entry that the probe did not observe has a request count of -1.
Columns columns(const probe::Series& series);

PhaseMeasure toPhase(const probes::Window& window);

// Returns why the probe's clock seems to differ from the controller's, or "" if they agree. `now`
// is when the running probe's log was read. A delayed log line also looks like a wrong clock, so
// call this several times: a single "" proves that the clocks agree.
std::string clockProblem(const probe::Series& series, base::WallTime now);

}  // namespace chaos::run
