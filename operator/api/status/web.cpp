#include "api/status/web.h"

namespace api {

void Surge::declare(StatusFields& f) {
    f.time("at", at, "When it raised the minimum.");
    f.number("podRequestsPerMinute", podRequestsPerMinute, kCount,
             "The best rate of one pod during the surge.");
}

void ScalingHold::declare(StatusFields& f) {
    f.text("tier", tier, {32}, "The tier that is the cause.");
    f.text("reason", reason, {64}, "The reason of `ScalingHeld`.");
    f.text("message", message, {512}, "Its message.");
    f.time("clearedAt", clearedAt, "When the cause ended. The hold ends 15 s later.");
}

void PodConnections::declare(StatusFields& f) {
    f.text("release", release, {64}, "Identifies the release.");
    f.number("web", web, {.is32Bits = true, .most = 100000000}, "Of a web pod.");
    f.number("workers", workers, {.is32Bits = true, .most = 100000000}, "Of a worker.");
    f.boolean("underLoad", underLoad, "The autoscaler had added pods, or there is none.");
}

void ScalingStatus::declare(StatusFields& f) {
    f.number("requestMinReplicas", requestMinReplicas, kSmallCount,
             "Pods for the requests in flight.");
    f.number("scheduleMinReplicas", scheduleMinReplicas, kSmallCount,
             "Pods of the highest schedule that is active.");
    f.time("raisedAt", raisedAt, "When `requestMinReplicas` last rose.");
    f.number("raisedFrom", raisedFrom, kSmallCount,
             "Until 15 s after `raisedAt`, it rises to at most twice this, except in a surge.");
    f.object(
        "surge", surge,
        "The last surge that raised `requestMinReplicas`, which does not fall while this is set.");
    f.object("held", held, "Why `requestMinReplicas` does not rise although requests pile up.");
    f.object("connections", connections,
             "The most database connections that one pod of this release has had.");
}

void ZoneStatus::declare(StatusFields& f) {
    f.require({"name"});
    f.text("name", name, {63}, "Name of the zone.");
    f.number("weight", weight, kSmallCount, "Weight of the zone; 0 while it is drained.");
    f.number("replicas", replicas, kSmallCount, "Current number of pods.");
    f.number("ready", ready, kSmallCount, "Number of ready pods.");
}

void WebStatus::declare(StatusFields& f) {
    f.number("replicas", replicas, kSmallCount, "Current number of pods.");
    f.number("ready", ready, kSmallCount, "Number of ready pods.");
    f.text("selector", selector, {1024},
           "Label selector of the pods, for autoscalers and `kubectl get pods -l`.");
    f.text("summary", summary, {32}, "Ready and desired pods, for display.");
    f.text("image", image, {512}, "The last image that was rolled out completely.");
    f.text("previousImage", previousImage, {512}, "The one before it.");
    f.text("targetImage", targetImage, {512}, "The image that is being rolled out.");
    f.object("scaling", scaling,
             "What raises the autoscaler's minimum, with `targetConcurrentRequests` or "
             "`schedules`, and what limits its maximum.");
    f.list("releases", releases, {10}, "The last releases, oldest first.");
    f.list("zones", zones, {.most = 32, .key = "name"}, "Web pods by zone, if `zones` is set.");
    f.text("zoneSummary", zoneSummary, {32},
           "Zones that have their share of pods, out of those that should, for display.");
}

void WorkerBacklog::declare(StatusFields& f) {
    f.require({"name"});
    f.text("name", name, {63}, "The worker.");
    f.number("jobs", jobs, kCount, "Its backlog.");
}

void UnattendedQueue::declare(StatusFields& f) {
    f.require({"name"});
    f.text("name", name, {63}, "The worker.");
    f.time("since", since, "When that was first seen.", {64});
    f.number("messages", messages, kCount, "The backlog at that time.");
}

void WorkersStatus::declare(StatusFields& f) {
    f.list("backlogs", backlogs, {64},
           "Jobs that wait for each worker with a queue or with Redis lists. Only during a chaos "
           "run.");
    f.list("unattended", unattended, {64},
           "Workers that run while messages wait in their queue without a consumer.");
    f.number("replicas", replicas, kSmallCount, "Current number of pods.");
    f.number("ready", ready, kSmallCount, "Number of ready pods.");
    f.text("summary", summary, {32}, "Ready and desired pods, for display.");
}

}  // namespace api
