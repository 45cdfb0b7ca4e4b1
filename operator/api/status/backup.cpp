#include "api/status/backup.h"

namespace api {

void FileCopy::declare(StatusFields& f) {
    f.text("name", name, {64}, "Its snapshot in restic.");
    f.text("startedAt", startedAt, {64}, "When it began.");
    f.text("finishedAt", finishedAt, {64}, "When it ended.");
    f.number("files", files, kCount, "Number of files.");
    f.number("bytes", bytes, kCount, "Size of the files.");
    f.number("storedBytes", storedBytes, kCount, "Size that it added to the repository.");
}

void FileCopies::declare(StatusFields& f) {
    f.flag("running", running, "True while the files are being copied.");
    f.number("count", count, kCount, "Number of copies of the present volume.");
    f.text("earliest", earliest, {64}, "When the oldest of them began.");
    f.text("earlierUntil", earlierUntil, {64},
           "When the last copy of an earlier volume began. Such copies do not expire.");
    f.time("missedSince", missedSince, "The first scheduled run that has not led to a copy yet.",
           {64});
    f.object("last", last, "The newest copy.");
}

void BackupCredentials::declare(StatusFields& f) {
    f.text("backupPod", backupPod, {64}, "For backups.");
    f.text("primary", primary, {64}, "For the WAL archive.");
}

void LastBackup::declare(StatusFields& f) {
    f.text("name", name, {64}, "Its label in pgBackRest.");
    f.text("type", type, {64}, "`Full` or `Incremental`.");
    f.text("startedAt", startedAt, {64}, "When it began.");
    f.text("finishedAt", finishedAt, {64}, "When it ended.");
    f.number("databaseBytes", databaseBytes, kCount, "Size of the database.");
    f.number("storedBytes", storedBytes, kCount, "Size that it added to the repository.");
}

void BackupGap::declare(StatusFields& f) {
    f.require({"from"});
    f.text("from", from, {64}, "Last moment before it that can be restored.");
    f.text("to", to, {64}, "First moment after it; absent until a new backup exists.");
    f.text("missing", missing, {64}, "The first missing WAL file, or what else is missing.");
}

void BackedUpDatabase::declare(StatusFields& f) {
    f.require({"number"});
    f.number("number", number, kCount, "Its number in the repository.");
    f.number("majorVersion", majorVersion, kCount, "Its version of PostgreSQL.");
    f.text("earliest", earliest, {64}, "Its first moment that can be restored.");
    f.text("latest", latest, {64}, "Its last moment that can be restored.");
    f.flag("replaced", replaced,
           "True if an unrelated database took its place. Its backups do not expire.");
}

void OtherRepository::declare(StatusFields& f) {
    f.require({"name"});
    f.text("name", name, {64}, "The UID that names it, for `restore --repository`.");
    f.text("lastBackupAt", lastBackupAt, {64},
           "The time of its newest backup, updated every hour.");
    f.number("databaseBytes", databaseBytes, kCount,
             "Size of its database; absent if it has another passphrase.");
    f.word("database", database,
           "`Same` as this one, `Earlier` if this one started empty after it, or `Other`.",
           StatusText{64});
}

void RehearsalStatus::declare(StatusFields& f) {
    f.text("job", job, {63}, "Name of its Job.");
    f.boolean("passed", passed, "Whether the restore and the query succeeded.");
    f.evenIfEmpty().text("message", message, {512},
                         "The query's first value, or why the rehearsal failed.");
    f.text("backup", backup, {64}, "The backup that was restored.");
    f.evenIfEmpty().text("finishedAt", finishedAt, {64}, "When it ended.");
    f.number("seconds", seconds, kCount, "Duration of the restore and the query.");
}

void BackupStatus::declare(StatusFields& f) {
    f.object("files", files, "The copies of the files of the application's own bucket.");
    f.text("location", location, {512}, "The bucket and folder, or the PVC.");
    f.text("path", path, {512}, "The folder in the bucket, for the `path` of `restore.from`.");
    f.object("credentials", credentials,
             "What the pods log in to the bucket with: `AccessKey`, `WebIdentity`, `PodIdentity`, "
             "`NodeRole`, `KeyFile`, `WorkloadIdentity`, `AccountKey` or `SAS`.");
    f.text("pod", pod, {253}, "The pod that takes the backups.");
    f.flag("running", running, "True while a backup is being taken.");
    f.number("count", count, kCount, "Number of backups that can be restored.");
    f.text("earliest", earliest, {64}, "Earliest moment that can be restored.");
    f.text("latest", latest, {64},
           "Latest moment that can be restored, updated every five minutes.");
    f.time("missedSince", missedSince, "The first scheduled run that has not led to a backup yet.",
           {64});
    f.object("last", last, "The newest backup.");
    f.list("gaps", gaps, {.most = 8, .itemAbout = "One gap."},
           "The latest ranges of time that cannot be restored, because WAL or a sound backup is "
           "missing.");
    f.list("databases", databases, {.most = 8, .itemAbout = "One database."},
           "The databases that the repository has backups of, oldest first, if there are several. "
           "A major upgrade also begins a new one.");
    f.list("otherRepositories", otherRepositories, {.most = 8, .itemAbout = "One folder."},
           "The folders that other applications of this name have in the bucket. They may be in "
           "use in another cluster.");
    f.flag("decisionNeeded", decisionNeeded,
           "True while `check` fails because of the warning `EarlierRepository`.");
    f.number("usedPercent", usedPercent, kCount,
             "Used share of the PVC, rounded down to a multiple of 5.");
    f.object("rehearsal", rehearsal, "The last restore rehearsal.");
}

}  // namespace api
