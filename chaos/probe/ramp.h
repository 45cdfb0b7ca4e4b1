// The steps of a load ramp: when each request is due, and whether a step stayed within its bounds.
//
//   auto steps = probe::judgeSteps(ramp, series.seconds);
//   if (!steps.empty() && steps.back().outcome != probe::StepOutcome::Held) { ... it is over ... }
//
// The probe stops by this judgement, so an overload ends even if the controller is down. The
// controller repeats it on the probe's log.
// Thread safety: pure functions.
#pragma once

#include <chrono>
#include <cstdint>
#include <vector>

#include "chaos/probe/samples.h"

namespace chaos::probe {

struct Ramp {
    int64_t stepSeconds = 0;
    std::chrono::milliseconds maxP99{0};
    int64_t maxErrorPercent = 0;
};

// NotMeasured: the probe itself was late too often to judge the application.
enum class StepOutcome { Held, Latency, Errors, NotMeasured };

struct JudgedStep {
    int64_t requests = 0;
    int64_t failed = 0;
    int64_t p99Microseconds = 0;
    StepOutcome outcome = StepOutcome::Held;
};

// When request `index` is due, if step N sends N times `stepRate` requests per second.
std::chrono::microseconds dueInRamp(int64_t index, int64_t stepRate, int64_t stepSeconds);

// The completed steps, up to and including the first one that did not hold.
std::vector<JudgedStep> judgeSteps(const Ramp& ramp, const std::vector<Second>& seconds);

}  // namespace chaos::probe
