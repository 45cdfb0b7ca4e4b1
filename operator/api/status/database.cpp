#include "api/status/database.h"

namespace api {

void RestoredDatabase::declare(StatusFields& f) {
    f.text("backup", backup, {64}, "The backup that it started from.");
    f.text("targetTime", targetTime, {64},
           "The moment that was asked for; absent for the end of the archive.");
    f.text("lastTransactionAt", lastTransactionAt, {64},
           "Commit time of the last replayed transaction, if there was one.");
    f.text("finishedAt", finishedAt, {64}, "When the restore finished.");
    f.number("seconds", seconds, kCount, "Duration of the restore.");
}

void ImportStatus::declare(StatusFields& f) {
    f.word("step", step,
           "`Checking`, `Copying`, `Following`, `CuttingOver`, and then `Done` or `Cancelled`.",
           StatusText{64});
    f.number("tables", tables, kCount, "Number of tables to copy.");
    f.number("copiedTables", copiedTables, kCount,
             "Number of tables that are copied and follow the source.");
    f.number("lagMiB", lagMiB, kCount,
             "WAL of the source that is not applied yet, rounded down to a power of two.");
    f.number("copies", copies, kCount,
             "How often the copy began. It begins again when the source's schema changes or its "
             "slot is lost.");
    f.text("slot", slot, {64},
           "The replication slot and the publication on the source, while they may exist.");
    f.text("request", request, {64}, "The last cutover or cancellation that was answered.");
}

void FailedUpgrade::declare(StatusFields& f) {
    f.number("to", to, kCount, "Its `upgradeTo`.");
    f.evenIfEmpty().text("image", image, {512}, "Its `image`.");
    f.evenIfEmpty().text("message", message, {1024}, "Why it failed.");
}

void DivergedWal::declare(StatusFields& f) {
    f.evenIfEmpty().text("path", path, {253},
                         "The directory on the member's volume with the latest such WAL.");
    f.number("bytes", bytes, kCount, "Size of the WAL past the fork.");
    f.number("keptBytes", keptBytes, kCount, "Size of the saved part.");
    f.number("commits", commits, kCount,
             "Commit records in the saved part; absent if the image has no pg_waldump.");
}

void MemberStatus::declare(StatusFields& f) {
    f.require({"name"});
    f.text("name", name, {253}, "Name of the member's pod.");
    f.word("role", role, "Role of the member.");
    f.evenIfEmpty().text(
        "state", state, {64},
        "State reported by Patroni: `running` for a healthy primary, `streaming` for a healthy "
        "standby.");
    f.text("zone", zone, {63}, "Zone of the member, if pods have a zone label.");
    f.text("bundleVersion", bundleVersion, {64},
           "Version of the image scalableapp-patroni that it runs.");
    f.text("login", login, {64},
           "Of the primary: `Works` if the application's login does, otherwise the reason. "
           "`Checking` just after a promotion; `NotChecked` while the member reports no result.");
    f.number("timeline", timeline, kCount, "PostgreSQL timeline of the member.");
    f.number("lagMiB", lagMiB, kCount,
             "Replication lag of this standby, in coarse steps; 0 below 64 MiB.");
    f.object("divergedWal", divergedWal,
             "WAL that this member wrote as a primary and that its successor never received. It "
             "was saved before the member was rewound.");
}

void DatabaseStatus::declare(StatusFields& f) {
    f.number("replicas", replicas, kSmallCount, "Current number of pods, including the primary.");
    f.number("ready", ready, kSmallCount, "Number of ready pods.");
    f.text("summary", summary, {32}, "Ready and desired pods, for display.");
    f.text("primary", primary, {253}, "The pod that accepts writes; absent while there is none.");
    f.text("primaryZone", primaryZone, {63}, "Zone of the primary, if pods have a zone label.");
    f.text("synchronousStandby", synchronousStandby, {253},
           "The standby that has every acknowledged write and takes over in a failover. Absent if "
           "commits do not wait for a standby.");
    f.flag("writesWithoutStandby", writesWithoutStandby,
           "True while the primary takes writes without the standby that `durability` requires, as "
           "when the first standby copies the data.");
    f.nonZero("timeline", timeline, kCount,
              "PostgreSQL timeline, which increases by one with each change of primary.");
    f.number("lagMiB", lagMiB, kCount,
             "Replication lag of the slowest standby, in coarse steps; 0 below 64 MiB.");
    f.word("tls", tls,
           "Whether the primary offers TLS, and whether it refuses connections without it.");
    f.texts("secrets", secrets, {32}, {253},
            "The Secrets with the logins of `databases` and `roles`.");
    f.object("restored", restored, "The restore that created this database.");
    f.object("import", import, "The progress of `database.import`.");
    f.nonZero(
        "majorVersion", majorVersion, kCount,
        "Major version of the data. Present with `upgradeTo`, `sharding` or `keptMajorVersion`.");
    f.nonZero(
        "keptMajorVersion", keptMajorVersion, kCount,
        "Major version of the data that an upgrade left beside it, until `upgradeTo` is removed.");
    f.text("keptImage", keptImage, {1024},
           "The image that the members get in place of the default for new databases, which does "
           "not fit their data.");
    f.object(
        "failedUpgrade", failedUpgrade,
        "The upgrade that failed. It is not repeated while `upgradeTo` and `image` stay the same.");
    f.list("members", members, {.most = 64, .itemAbout = "One member."},
           "Members known to Patroni.");
}

void ExternalDatabaseStatus::declare(StatusFields& f) {
    f.evenIfEmpty().text("secretName", secretName, {253},
                         "The Secret that the application's pods are bound to.");
}

void PoolerStatus::declare(StatusFields& f) {
    f.number("replicas", replicas, kSmallCount, "Current number of pods.");
    f.number("ready", ready, kSmallCount, "Number of ready pods.");
    f.text("summary", summary, {32}, "Ready and desired pods, for display.");
    f.boolean("bound", bound, "Whether new pods of the application connect through the pooler.");
    f.word("mode", mode, "The pooling mode, also if the spec names none.");
    f.number(
        "poolSize", poolSize, {.is32Bits = true, .least = 1},
        "Maximum number of connections from each pod to the primary, also if the spec names none.");
    f.flag("keepsMode", keepsMode,
           "True for a pooler that was created while `Transaction` was the default. It keeps that "
           "mode until the spec names `Session`.");
}

}  // namespace api
