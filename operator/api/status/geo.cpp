#include "api/status/geo.h"

namespace api {

void GeoClusterStatus::declare(StatusFields& f) {
    f.require({"number"});
    f.number("number", number, kSmallCount, "Its number.");
    f.word("state", state, "As above; absent while no member reports.", StatusText{64});
    f.boolean("hasData", hasData, "False until its first copy is complete.");
    f.boolean("inSync", inSync, "Whether it caught up in the last 20 s.");
    f.number("behindBytes", behindBytes, kCount, "As above.");
    f.time("lastCaughtUp", lastCaughtUp, "As above.", {64});
}

void GeoStatus::declare(StatusFields& f) {
    f.word("state", state, "`Primary`, `Following`, `HandingOver`, `Fenced` or `CannotFollow`.",
           StatusText{64});
    f.text("primary", primary, {63},
           "The primary region in force, which may be newer than that of the spec.");
    f.number("term", term, kCount, "The term in force.");
    f.number("forcedTerm", forcedTerm, kCount, "The last term that began without a handover.");
    f.nonZero("takeoverTerm", takeoverTerm, kCount,
              "The term in which this region last became the primary.");
    f.nonZero("flushedTerm", flushedTerm, kCount,
              "Equals `takeoverTerm` once the old entries of this region's Redis are gone.");
    f.textMap("jobsStoppedAt", jobsStoppedAt, 32, {64},
              "After a handover, by job: the time after which runs are started here. It goes once "
              "the CronJobs have caught up.");
    f.boolean(
        "writable", writable,
        "Whether this region takes writes, and so runs migrations, workers, jobs and backups.");
    f.boolean("peerWrites", peerWrites, "Whether the other region answers, and takes writes.");
    f.number("behindBytes", behindBytes, kCount,
             "WAL that the standby region lacked when both last answered. 0 while it catches up "
             "every 20 s; a power of two while it changes.");
    f.time("lastCaughtUp", lastCaughtUp,
           "When the standby region last had every write. Absent while it is in sync.", {64});
    f.time("drainingSince", drainingSince, "When jobs were stopped for a handover.", {64});
    f.text("migrated", migrated, {63},
           "The spec's migration, once this region's database has its result.");
    f.text("peerPurge", peerPurge, {64}, "Digest of the other region's `cdn.purgeToken`.");
    f.text("peerReleases", peerReleases, {64},
           "Digests of the releases that the other region has accepted (`+`), has withdrawn (`-`) "
           "or tests (`?`).");
    f.list("clusters", clusters, {.most = 16, .itemAbout = "One cluster."},
           "Each cluster of shards, if there are several. The fields above are for all of them.");
}

}  // namespace api
