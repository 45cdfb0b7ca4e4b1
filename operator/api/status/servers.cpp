#include "api/status/servers.h"

namespace api {

void CacheStatus::declare(StatusFields& f) {
    f.number("members", members, kSmallCount, "Desired number of members.");
    f.number("ready", ready, kSmallCount, "Number of members that have the data.");
    f.text("summary", summary, {32}, "Ready and desired members, for display.");
    f.evenIfEmpty().text(
        "primary", primary, {256},
        "The pod that accepts writes. With both a cache and sessions, one pod for each.");
}

void QueueStatus::declare(StatusFields& f) {
    f.number("replicas", replicas, kSmallCount, "Current number of brokers.");
    f.number("ready", ready, kSmallCount, "Number of ready brokers.");
    f.text("summary", summary, {32}, "Ready and desired brokers, for display.");
    f.text("primary", primary, {253},
           "The broker that leads the first of `queues`; absent while none does.");
}

void RestoredFiles::declare(StatusFields& f) {
    f.text("copy", copy, {64}, "The copy's snapshot in restic.");
    f.text("takenAt", takenAt, {64}, "When that copy began.");
    f.number("gapSeconds", gapSeconds, {.least = -9007199254740991},
             "From `targetTime` to `takenAt`; negative if the copy is older.");
    f.number("files", files, kCount, "Number of files in the copy.");
}

void BucketStatus::declare(StatusFields& f) {
    f.text("summary", summary, {64}, "Ready and desired pods, or `external`.");
    f.text("secretName", secretName, {253}, "Secret with the application's binding.");
    f.text("url", url, {400}, "Value of BUCKET_URL.");
    f.number("usedPercent", usedPercent, kCount,
             "Used share of the volume, rounded down to a multiple of 5.");
    f.object(
        "restored", restored,
        "What `database.restore` brought back. Without `copy`, the source had no copy of files.");
}

}  // namespace api
