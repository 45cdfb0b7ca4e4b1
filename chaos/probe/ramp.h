// A load ramp raises the request rate in steps. This file computes when each request is due, and
// whether a step kept its latency and error limits. The probe stops at the first step that did not,
// so an overload ends even if the chaos controller is down. The controller later judges the steps
// again from the probe's log.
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

// The result of a ramp step. NotMeasured means that the probe itself was late too often.
SA_WORDS(StepOutcome, Held, Latency, Errors, NotMeasured);

struct JudgedStep {
    int64_t requests = 0;
    int64_t failed = 0;
    int64_t p99Microseconds = 0;
    StepOutcome outcome = StepOutcome::Held;
};

// Returns when request `index` is due, counted from the ramp's start. Step N sends N times
// `stepRate` requests per second.
std::chrono::microseconds dueInRamp(int64_t index, int64_t stepRate, int64_t stepSeconds);

// Returns the results of the completed steps, up to and including the first that was not sustained.
std::vector<JudgedStep> judgeSteps(const Ramp& ramp, const std::vector<Second>& seconds);

}  // namespace chaos::probe
