#include "chaos/report/throughput.h"

#include "chaos/verdict/throughput.h"

namespace chaos::report {
namespace {

LabelledLines rampLines(const run::RampResult& ramp) {
    if (ramp.steps.empty()) {
        return {};
    }
    LabelledLines out;
    out.emplace_back(
        "requests per second that held",
        ramp.heldRequestsPerSecond ? std::to_string(*ramp.heldRequestsPerSecond) : "no step held");
    out.emplace_back("first tier to give way", ramp.firstTier.empty()
                                                   ? "none: no step exceeded a bound"
                                                   : ramp.firstTier + ": " + ramp.evidence);
    for (const auto& step : ramp.steps) {
        out.emplace_back(
            "step to " + std::to_string(step.requestsPerSecond) + " per second",
            "p99 " + verdict::fixed(static_cast<double>(step.p99Microseconds) / 1000, 1) + " ms, " +
                std::to_string(step.failed) + " of " + std::to_string(step.requests) +
                " failed: " + verdict::stepOutcomeText(step.outcome));
    }
    return out;
}

std::string beforeAndPeak(int64_t before, int64_t peak) {
    return std::to_string(before) + " before, at most " + std::to_string(peak);
}

LabelledLines burstLines(const run::BurstResult& burst) {
    if (!burst.queue) {
        return {};
    }
    const auto& queue = *burst.queue;
    LabelledLines out;
    out.emplace_back("messages published", std::to_string(queue.published) + " in " +
                                               verdict::seconds(queue.publishMilliseconds));
    out.emplace_back("messages waiting", beforeAndPeak(queue.backlogBefore, queue.backlogPeak) +
                                             ", " + std::to_string(queue.backlogLast) +
                                             " at the end");
    out.emplace_back("backlog cleared",
                     queue.clearedMilliseconds
                         ? "after " + verdict::seconds(*queue.clearedMilliseconds)
                         : "not within " + verdict::seconds(queue.waitingMilliseconds));
    out.emplace_back("desired workers", beforeAndPeak(burst.workersBefore, burst.workersPeak));
    out.emplace_back("consumers of the queue",
                     beforeAndPeak(queue.consumersBefore, queue.consumersPeak));
    if (queue.moreConsumersMilliseconds) {
        out.emplace_back("first added consumer",
                         "after " + verdict::seconds(*queue.moreConsumersMilliseconds));
    }
    out.emplace_back("new dead letters",
                     queue.deadLettered ? std::to_string(*queue.deadLettered) : "not known");
    return out;
}

}  // namespace

LabelledLines throughputLines(const run::Status& status) {
    if (status.ramp) {
        return rampLines(*status.ramp);
    }
    return status.burst ? burstLines(*status.burst) : LabelledLines();
}

}  // namespace chaos::report
