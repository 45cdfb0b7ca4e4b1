// Derives a chaos run's verdict from its measurements. Every reason quotes the measured numbers.
//
// The verdict is Inconclusive unless all of these preconditions ("gates") hold:
//   - The fault took place: every target pod was seen dead after this run deleted it, and every
//     other change, such as a network cut, was seen in force (Fault::unproved).
//   - There were at least 50 requests before the fault, and at least 80 % of the requested rate.
//   - The probe pod, which sends the requests, stayed alive. Any seconds missing from its log could
//     not have changed the verdict.
//   - The clocks of the controller, the probe and any extra load pod agree at the start and end.
//   - The spec has at least one expectation.
//
// Each field of `spec.expectations` sets a limit on one measurement:
//   - webErrorPercent: the share of failed requests during the fault (until the tier has recovered
//     and every target is dead) and, separately, after it.
//   - maxErrorSeconds: the time from the first failed request to the last.
//   - peakErrorPercent: the share of failed requests in the worst five seconds.
//   - maxReadOutageSeconds: the longest time between two successful responses.
//   - redundancyRestoredSeconds: the time until as many pods serve as before, not counting targets.
//     It starts at the first pod deletion, or at the end of a fault that has a duration.
//   - failover: whether another pod became the tier's primary.
//   - maxWriteOutageSeconds, lostWrites: the outage and the losses of the test writes. The pod that
//     makes them (ledger/ledger.h) must pass the same gates as the probe.
//   - queue: the same for the test messages, and also their duplicate deliveries.
//   - autoscaling: see run/scaling.h.
//
// In every run, the application must also work again at the end (recovery.h). The verdicts are:
//   - Resilient: every expectation holds, and the tier has recovered.
//   - Degraded: the tier and the requests recovered, but the tier did so too late, or errors during
//     the fault exceeded the limit by at most one percentage point.
//   - Inconclusive: an observation gap (model/sight.h) hides whether an expectation holds, and none
//     is certainly broken.
//   - Failed: anything else, such as a tier that never recovered, or higher or lasting errors.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "api/chaos.h"
#include "chaos/model/status.h"

namespace chaos::verdict {

struct Judgement {
    run::Verdict verdict = run::Verdict::Inconclusive;
    std::string reason;  // the verdict's cause, as one CamelCase word
    std::vector<std::string> reasons = {};
    std::vector<run::Grade> grades = {};  // one for each of `reasons`

    void add(run::Grade grade, std::string sentence) {
        reasons.push_back(std::move(sentence));
        grades.push_back(grade);
    }
};

// Returns the verdict. `status` must have measurements and evidence. `unproved` says why the fault
// cannot be shown to have happened, or is empty (Fault::unproved).
Judgement judge(const api::ChaosExperimentSpec& spec, const run::Status& status,
                const std::string& unproved);

// A failed precondition of the verdict, which makes the run Inconclusive.
struct Gate {
    std::string reason;  // the verdict's reason, in CamelCase
    std::string message;
};
// Returns the failed precondition if there was too little traffic before the fault, or nullopt.
std::optional<Gate> trafficGate(const api::ChaosExperimentSpec& spec,
                                const run::PhaseMeasure& before);

bool asksAnything(const api::ChaosExperimentSpec& spec);

// Fewer requests than this before the fault prove nothing.
inline constexpr int64_t kMinimumRequests = 50;
// A run is Degraded, not Failed, if it exceeds webErrorPercent by at most this many points.
inline constexpr double kDegradedExcess = 1.0;
// The minimum share of the requested rate that the probe must reach before the fault.
inline constexpr double kMinimumRateShare = 0.8;

}  // namespace chaos::verdict
