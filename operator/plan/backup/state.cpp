#include "plan/backup/state.h"

#include <algorithm>
#include <string>

#include "api/condition.h"
#include "base/text.h"
#include "plan/backup/files.h"
#include "plan/backup/neighbors.h"
#include "plan/backup/pods.h"
#include "plan/backup/rehearsal.h"
#include "plan/backup/report.h"
#include "plan/backup/repository.h"
#include "plan/backup/volume.h"
#include "plan/common/children.h"
#include "plan/common/requeue.h"
#include "plan/stateful/volumes.h"

namespace plan {
namespace {

using api::ScalableApp;
using base::Json;
using base::textAt;
using namespace backups;
using namespace std::chrono_literals;

constexpr size_t kMostGaps = 8;
constexpr size_t kMostDatabases = 8;
// A gap stays reported after a new backup has closed it, so that its alert is not missed.
constexpr auto kReportGapFor = 24h;

Json catalogIn(const Json& from) {
    Json out = bounded(from, {"earliest", "latest"}, {"count"});
    if (const auto* last = base::at(from, "/last")) {
        out["last"] = bounded(*last, {"name", "type", "startedAt", "finishedAt"},
                              {"databaseBytes", "storedBytes"});
    }
    const auto& gaps = base::arrayAt(from, "/gaps");
    for (size_t i = 0; i < std::min(gaps.size(), kMostGaps); ++i) {
        if (Json gap = bounded(gaps[i], {"from", "to", "missing"}, {}); gap.contains("from")) {
            out["gaps"].push_back(std::move(gap));
        }
    }
    const auto& databases = base::arrayAt(from, "/databases");
    for (size_t i = 0; i < std::min(databases.size(), kMostDatabases); ++i) {
        auto& added = out["databases"].emplace_back(
            bounded(databases[i], {"earliest", "latest"}, {"number", "majorVersion"}));
        if (base::boolAt(databases[i], "/replaced").value_or(false)) {
            added["replaced"] = true;
        }
    }
    return out;
}

std::string urlOfBucket(const api::Bucket& bucket) {
    if (bucket.store == api::Store::Azure) {
        return "azure://" + bucket.account + "/" + bucket.bucket;
    }
    return (bucket.store == api::Store::S3 ? "s3://" : "gs://") + bucket.bucket;
}

contract::ArchiveTag archiveTag(const Cluster& db, const Observed& observed) {
    const auto tags = primaryTags(db, observed);
    return tags && tags->archive ? *tags->archive : contract::ArchiveTag{};
}

// Reports the kind of credentials that the backup pod and the primary each use. They can differ,
// because a webhook may have changed only one of the pods.
void reportCredentials(const Cluster& db, const Observed& observed,
                       const std::optional<Json>& report, TierState& out) {
    for (const auto& [field, kind] :
         {std::pair{"backupPod", textAt(report.value_or(Json()), "/credentials")},
          {"primary", archiveTag(db, observed).credentials}}) {
        if (!kind.empty()) {
            out.summary["credentials"][field] = base::cutUtf8(kind, kLongestValue);
        }
    }
}

// Returns `status.backup`. While the backup pod cannot list the repository, the status keeps the
// last listing.
Json summaryOf(const Cluster& db, const std::optional<Json>& report) {
    const auto set = backupSet(db);
    const auto& bucket = db.spec.backup->bucket;
    const std::string path = bucket ? repositoryPath(db, *bucket) : "";
    const std::string location =
        bucket ? urlOfBucket(*bucket) + "/" + path : "PVC data-" + set.name + "-0";
    Json out = Json::object();
    if (report && report->contains("count")) {
        out = catalogIn(*report);
    } else if (db.remembered.backup.location == location) {
        out = catalogIn(db.remembered.backup.summary);
    }
    out["location"] = location;
    out["pod"] = set.name + "-0";
    if (bucket) {
        out["path"] = path;
    }
    if (report && base::boolAt(*report, "/running").value_or(false)) {
        out["running"] = true;
    }
    return out;
}

std::optional<ExtraCondition> recentGap(base::WallTime now, TierState& out) {
    const auto& gaps = base::arrayAt(out.summary, "/gaps");
    const auto closed = gaps.empty() ? std::nullopt : timeAt(gaps.back(), "/to");
    if (gaps.empty() || (closed && now >= *closed + kReportGapFor)) {
        return std::nullopt;
    }
    if (closed) {
        sooner(out.requeueAfter, untilAfter(*closed + kReportGapFor, now));
    }
    return ExtraCondition{
        .type = kArchiveCondition,
        .reason = "WalMissing",
        .message = "the archive lacks " + textAt(gaps.back(), "/missing") + ": no moment after " +
                   textAt(gaps.back(), "/from") + " can be restored until " +
                   (closed ? base::formatTime(*closed) : "the next backup has finished")};
}

std::string timeOfTag(int64_t seconds) {
    return base::formatTime(
        base::WallTime(std::chrono::seconds(std::clamp<int64_t>(seconds, 0, UINT32_MAX))));
}

// Describes how long WAL can still pile up. The member rounds the minutes down to a power of two,
// so that the status does not change with every write.
std::string timeLeftIn(const contract::ArchiveTag& tag) {
    constexpr int64_t kFirstInHours = 128;
    constexpr int64_t kMostMinutes = 1 << 20;
    const auto reported = tag.minutesLeft;
    if (!reported) {
        return "";
    }
    const int64_t minutes = std::clamp<int64_t>(*reported, 0, kMostMinutes);
    const bool hours = minutes >= kFirstInHours;
    const int64_t least = hours ? minutes / 60 : minutes;
    const std::string span = least == 0
                                 ? "less than a minute"
                                 : std::to_string(least) + " to " + std::to_string(least * 2) +
                                       (hours ? " hours" : " minutes");
    return tag.keepsServing ? ", and at this rate it is discarded in " + span
                            : ", and at this rate the primary refuses writes in " + span;
}

ExtraCondition archiveOf(const Cluster& db, const Observed& observed, TierState& out) {
    const auto tag = archiveTag(db, observed);
    const auto error = base::oneLine(base::cutUtf8(tag.error, kLongestMessage));
    if (db.spec.backup->keepsServing && tag.id && !tag.keepsServing) {
        out.warnings.push_back(
            {.reason = "WhenStalledNotInForce",
             .message = "the primary does not apply `whenStalled: KeepServing`; if that lasts: "
                        "kubectl scalableapp restart " +
                        db.app.name + " -n " + db.app.namespace_ + " --tier database"});
    }
    // The primary reports discarded WAL itself, because the backup pod cannot see the gap while the
    // repository is unreachable.
    if (const auto dropped = tag.discardedAt;
        dropped && timeOfTag(*dropped) > textAt(out.summary, "/last/startedAt")) {
        return {.type = kArchiveCondition,
                .reason = "WalMissing",
                .message = "the primary discarded WAL at " + timeOfTag(*dropped) +
                           " to keep serving: no later moment can be restored until the repository "
                           "is back and a full backup has finished" +
                           (error.empty() ? "" : ": " + error)};
    }
    if (const auto since = tag.refusesWritesSince) {
        return {.type = kArchiveCondition,
                .reason = "ArchiveStalled",
                .message = "the primary has refused writes since " + timeOfTag(*since) +
                           ", to keep the WAL that waits" + (error.empty() ? "" : ": " + error)};
    }
    if (const auto since = tag.stalledSince) {
        return {.type = kArchiveCondition,
                .reason = "ArchiveStalled",
                .message = "WAL has waited on the primary's volume since " + timeOfTag(*since) +
                           timeLeftIn(tag) + (error.empty() ? "" : ": " + error)};
    }
    if (auto gap = recentGap(observed.now, out)) {
        return *gap;
    }
    const bool archives = tag.id == repositorySettings(db).id;
    return {.type = kArchiveCondition,
            .value = archives,
            .reason = archives ? "Archiving" : "NotArchivingYet",
            .message = archives        ? "the primary archives its WAL"
                       : error.empty() ? "no primary archives to this repository yet"
                                       : error,
            .unknown = !archives};
}

ExtraCondition rehearsalOf(const Json& last) {
    const bool passed = base::boolAt(last, "/passed").value_or(false);
    return {.type = kRehearsalCondition,
            .value = passed,
            .reason = passed ? "Restored" : "RehearsalFailed",
            .message = passed ? "backup " + textAt(last, "/backup") + " was restored in " +
                                    std::to_string(base::intAt(last, "/seconds").value_or(0)) +
                                    " s, and the query returned " + textAt(last, "/message")
                              : "Job " + textAt(last, "/job") + ": " + textAt(last, "/message")};
}

std::string progressOf(const Cluster& db, const Json& summary, const std::optional<Json>& report) {
    if (!summary.contains("last")) {
        const auto waiting = report ? messageAt(*report, "/waiting") : "waiting for the backup pod";
        return "no backup yet, " + (waiting.empty() ? "taking the first one" : waiting);
    }
    return "last backup " + textAt(summary, "/last/finishedAt") +
           (db.spec.backup->bucket ? "" : ", on a PVC that does not survive the cluster");
}

// Adds a warning event when the reason of a backup condition changes. Backup problems leave Ready
// True, so no other event reports them.
void warnOnce(const ScalableApp& app, const char* type, const std::string& reason,
              const std::string& message, TierState& out) {
    const auto* before = api::findCondition(app.conditions, type);
    if (before == nullptr || before->reason != reason) {
        out.events.push_back(
            {.warning = true, .reason = reason, .action = "Backup", .note = message});
    }
}

std::optional<Cause> causeOf(const Cluster& db, const Observed& observed,
                             const std::optional<Json>& report, TierState& out) {
    const auto set = backupSet(db);
    const auto late = overdue(db, observed,
                              {.what = "backup",
                               .cronJob = repositoryName(db),
                               .missedSince = db.remembered.backup.missedSince},
                              out.summary, out.requeueAfter);
    auto ofPod = rootCause(workloadOf(set.name, childrenOf(observed, backupTierOf(db))));
    if (ofPod && !ofPod->starting) {
        return ofPod;
    }
    if (auto problem = report ? reportedProblem(*report) : std::nullopt) {
        return problem;
    }
    return late ? late : growthProblem(set, observeSet(set, observed), observed);
}

void warnOfReplacedDatabase(const ScalableApp& app, TierState& out) {
    for (const auto& database : base::arrayAt(out.summary, "/databases")) {
        if (database.contains("replaced")) {
            out.warnings.push_back(
                {.reason = "EarlierDatabase",
                 .message = "the repository has backups of an earlier database of this name, which "
                            "do not expire. To restore it: kubectl scalableapp restore " +
                            app.name + " -n " + app.namespace_ + " --time " +
                            textAt(database, "/latest") +
                            ". To delete them: kubectl scalableapp backup discard " + app.name +
                            " -n " + app.namespace_});
        }
    }
}

void warnOfExpiry(const ScalableApp& app, const Json& report, TierState& out) {
    if (const auto kept = messageAt(report, "/keptSound"); !kept.empty()) {
        out.warnings.push_back(
            {.reason = "SoundBackupKept",
             .message = "the backup " + kept +
                        " is past `retentionDays`, and stays with all later WAL because the next "
                        "ones have damaged pages. To give it up: kubectl scalableapp backup "
                        "discard " +
                        app.name + " -n " + app.namespace_ + " --last-sound"});
    }
    if (const auto error = messageAt(report, "/expiryError"); !error.empty()) {
        out.warnings.push_back({.reason = "ExpiryFailed",
                                .message = "expired backups cannot be deleted, so the repository "
                                           "grows; check the permission to delete objects: " +
                                           error});
    }
}

}  // namespace

TierState backupState(const Cluster& db, const Observed& observed) {
    const auto report = repositoryReport(db, observed);
    TierState out;
    out.settled = true;
    out.summary = summaryOf(db, report);
    reportCredentials(db, observed, report, out);
    out.progress = progressOf(db, out.summary, report);
    out.cause = causeOf(db, observed, report, out);
    out.serving = out.summary.contains("last") && !out.cause;
    if (!out.summary.contains("last")) {
        out.doing = "WaitingForFirstBackup";
    }
    reportFiles(db, observed, out);
    if (out.cause) {
        warnOnce(db.app, kBackupCondition, out.cause->reason, out.cause->text(kBackupTier), out);
    } else if (!out.serving || out.summary.contains("running") ||
               base::at(out.summary, "/files/running") != nullptr) {
        out.pollEvery = 2s;
    }
    out.conditions.push_back(archiveOf(db, observed, out));
    warnOfReplacedDatabase(db.app, out);
    warnOfExpiry(db.app, report.value_or(Json::object()), out);
    reportBackupVolume(db, report, out);
    reportNeighbors(db, observed, report, out);
    if (const Json last = lastRehearsal(db, observed); !last.is_null()) {
        out.summary["rehearsal"] = last;
        out.conditions.push_back(rehearsalOf(last));
    }
    for (const auto& condition : out.conditions) {
        if (!condition.value && !condition.unknown) {
            warnOnce(db.app, condition.type.c_str(), condition.reason,
                     "backup: " + condition.message, out);
        }
    }
    return out;
}

}  // namespace plan
