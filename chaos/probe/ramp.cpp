#include "chaos/probe/ramp.h"

namespace chaos::probe {
namespace {

// Whether the probe's own lateness spoiled this second. Latency counts from when a request was due,
// so a late probe can exceed the latency limit even if the application is fast.
bool distortedByProbe(const Ramp& ramp, const Second& second) {
    return second.blind() ||
           (second.latency.quantile(0.99) > ramp.maxP99 && 2 * second.lateMs > ramp.maxP99.count());
}

JudgedStep judgeStep(const Ramp& ramp, int64_t index, const std::vector<Second>& seconds) {
    JudgedStep step;
    Histogram latency;
    int64_t usable = 0;
    for (const auto& second : seconds) {
        if (second.second / ramp.stepSeconds == index && !distortedByProbe(ramp, second)) {
            ++usable;
            step.requests += second.sent;
            step.failed += second.failed();
            latency.merge(second.latency);
        }
    }
    step.p99Microseconds = latency.quantile(0.99).count();
    if (4 * usable < 3 * ramp.stepSeconds || step.requests == 0) {
        step.outcome = StepOutcome::NotMeasured;
    } else if (100 * step.failed > ramp.maxErrorPercent * step.requests) {
        step.outcome = StepOutcome::Errors;
    } else if (latency.quantile(0.99) > ramp.maxP99) {
        step.outcome = StepOutcome::Latency;
    }
    return step;
}

}  // namespace

std::chrono::microseconds dueInRamp(int64_t index, int64_t stepRate, int64_t stepSeconds) {
    std::chrono::microseconds stepStart{0};
    int64_t rate = stepRate;
    while (index >= rate * stepSeconds) {
        index -= rate * stepSeconds;
        stepStart += std::chrono::seconds(stepSeconds);
        rate += stepRate;
    }
    return stepStart + std::chrono::microseconds(index * 1'000'000 / rate);
}

std::vector<JudgedStep> judgeSteps(const Ramp& ramp, const std::vector<Second>& seconds) {
    std::vector<JudgedStep> steps;
    const int64_t completed = seconds.empty() ? 0 : (seconds.back().second + 1) / ramp.stepSeconds;
    for (int64_t index = 0; index < completed; ++index) {
        steps.push_back(judgeStep(ramp, index, seconds));
        if (steps.back().outcome != StepOutcome::Held) {
            break;
        }
    }
    return steps;
}

}  // namespace chaos::probe
