// Computes a run's measurements from its status and the probe's series.
//
// Outages and latencies use the probe's clock, and recovery times use the controller's. The clocks
// meet only at the phase boundaries. There, kClocksApart and the partial second count as "during",
// so a request that the fault affected is never counted as "before" or "after".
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

// The allowed skew between the probe's clock and the controller's. clockProblem() reports more.
inline constexpr std::chrono::seconds kClocksApart{2};

// Measures a run. `step` is the series of the requests that a LoadStep adds, which are judged
// together with the probe's. Requires status.intentAt and status.observedUntil.
Measurements measure(const Status& status, const probe::Series& series,
                     const probe::Series& step = {});

// Measures each journey. Requires status.intentAt and status.observedUntil.
std::vector<JourneyMeasure> measureJourneys(const std::vector<api::ChaosJourney>& journeys,
                                            const Status& status, const probe::Series& series,
                                            const probe::Series& step);

// Measures a ledger's writes and losses. Requires status.intentAt and status.observedUntil.
LedgerMeasure measureLedger(const Status& status, const probe::Series& series);

// Returns the traffic between `wellSince`, when the application became healthy, and a fault that
// starts at `intent`. The steady-state check and the verdict both use this window.
probes::Window beforeFault(base::WallTime wellSince, const probe::Series& series,
                           base::WallTime intent);

// Converts a series to at most kMaxColumns entries. Unobserved entries have -1 requests.
Columns columns(const probe::Series& series);

PhaseMeasure toPhase(const probes::Window& window);

// Returns why the probe's clock seems to differ from the controller's, or "" if they agree. `now`
// is when the running probe's log was read. Log lines can arrive late, so one good result among
// several polls is enough.
std::string clockProblem(const probe::Series& series, base::WallTime now);

}  // namespace chaos::run
