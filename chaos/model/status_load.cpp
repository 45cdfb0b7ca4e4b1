// Declares the ChaosRun status fields that hold the results of faults that add load.
#include "chaos/model/status.h"

namespace chaos::run {

using api::kCount;

void Scaling::declare(api::StatusFields& f) {
    f.number("before", before, kCount, "Desired replicas before the fault.");
    f.time("loadAt", loadAt, "When the added load started.");
    f.time("metricAt", metricAt, "When a metric exceeded its target.");
    f.time("desiredAt", desiredAt, "When the desired replica count increased.");
    f.nullIfEmpty().time("readyAt", readyAt, "When the peak number of desired replicas was ready.");
    f.nullIfEmpty().time("calmAt", calmAt, "When latency returned to normal.");
    f.time("scaledInAt", scaledInAt, "When the desired replica count decreased again.");
    f.number("peak", peak, kCount, "Highest desired replica count.");
    f.number("last", last, kCount, "Desired replicas at the end.");
    f.number("direction", direction, {.least = -1}, "Direction of the last change.");
    f.number("reversals", reversals, kCount, "Number of direction changes during the load.");
}

void RampStep::declare(api::StatusFields& f) {
    f.require({"requestsPerSecond"});
    f.number("requestsPerSecond", requestsPerSecond, kCount,
             "Total request rate, including `load.requestsPerSecond`.");
    f.number("requests", requests, kCount, "Added requests that were measured.");
    f.number("failed", failed, kCount, "Added requests that failed.");
    f.number("p99Microseconds", p99Microseconds, kCount,
             "99th percentile of the latency of the successful added requests.");
    f.word(
        "outcome", outcome,
        "`Held`, the bound that was exceeded, or `NotMeasured` if the load generator fell behind.");
}

void Strain::declare(api::StatusFields& f) {
    f.require({"tier"});
    f.text("tier", tier, {63}, "Tier of the pod.");
    f.word("kind", kind, "What was observed.");
    f.time("from", from, "When it began.");
    f.time("to", to, "When it was last observed.");
    f.text("message", message, {1024}, "The first observation, with the name of the pod.");
}

void RampResult::declare(api::StatusFields& f) {
    f.number("heldRequestsPerSecond", heldRequestsPerSecond, kCount,
             "Total request rate of the highest step that stayed within the bounds. Unset if no "
             "step did.");
    f.text("firstTier", firstTier, {63},
           "The tier that gave way first, or `Unknown`. Unset if no step exceeded a bound.");
    f.text("evidence", evidence, {1024},
           "The observation that `firstTier` is based on, or why the tier is unknown.");
    f.boolean("cpuObserved", cpuObserved, "Whether CPU use could be read from the metrics API.");
    f.list("steps", steps, {50}, "The completed steps, up to the first one that did not hold.");
    f.list("strains", strains, {kMaxStrains},
           "Signs of overload in the application's pods since the ramp started.");
}

void BurstResult::declare(api::StatusFields& f) {
    f.number("workersBefore", workersBefore, kCount,
             "Desired replicas of all workers before the burst.");
    f.number("workersPeak", workersPeak, kCount,
             "Highest desired replica count of all workers during the burst.");
    f.object("queue", queue, "What the broker reported. Times count from the first message.");
}

}  // namespace chaos::run
