#include "api/status/traffic.h"

namespace api {

void ErrorRateStatus::declare(StatusFields& f) {
    f.number("percent", percent, kCount, "Their share in the last 10 to 20 seconds.");
    f.time("since", since, "When they began.");
    f.time("seenAt", seenAt, "When the share was measured.");
    f.flag(
        "hanging", hanging,
        "True once requests have waited in vain for 75 seconds, and no web pod has answered any.");
}

void LoadBalancerStatus::declare(StatusFields& f) {
    f.number("replicas", replicas, kSmallCount, "Current number of pods.");
    f.number("ready", ready, kSmallCount, "Number of ready pods.");
    f.text("summary", summary, {32}, "Ready and desired pods, for display.");
    f.word("entry", entry, "Tier that the public Service routes to.");
    f.object("errors", errors, "Present while 5 % or more of the requests fail.");
}

void MaintenanceStatus::declare(StatusFields& f) {
    f.boolean("inForce", inForce, "Visitors get the page, and workers and jobs have stopped.");
}

void ExposureStatus::declare(StatusFields& f) {
    f.word("type", type, "Type of the entry point.");
    f.text("address", address, {253},
           "Address assigned by the platform. DNS records for `host` must point to it.");
}

void CdnStatus::declare(StatusFields& f) {
    f.number("replicas", replicas, kSmallCount, "Current number of pods.");
    f.number("ready", ready, kSmallCount, "Number of ready pods.");
    f.text("summary", summary, {32}, "Ready and desired pods, for display.");
    f.text("epoch", epoch, {64},
           "Current cache epoch. Edges serve only responses of this epoch, so a new one (after a "
           "rollout of the web tier or of an HTTP worker, or a change of `purgeToken`) invalidates "
           "the cache.");
    f.text("edgesOnEpoch", edgesOnEpoch, {32},
           "Edges that report this epoch, out of all edges, for display.");
    f.word("entry", entry, "Whether the public Service routes to the edges or bypasses them.");
}

}  // namespace api
