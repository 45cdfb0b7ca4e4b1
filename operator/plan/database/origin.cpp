#include "plan/database/origin.h"

#include <algorithm>
#include <charconv>
#include <string>

#include "api/pod.h"
#include "base/text.h"
#include "plan/database/default_image.h"
#include "plan/database/names.h"
#include "plan/database/settings.h"
#include "plan/stateful/kept_template.h"
#include "plan/stateful/operation.h"

namespace plan {
namespace {

using base::Json;

constexpr size_t kLongestRestoreMessage = 700;
constexpr size_t kLongestValue = 64;
constexpr const char* kRestoreFailed = "restore failed: ";
// This text is part of a message from operator/patroni/backup/recovery.py.
constexpr std::string_view kNeeds = " (needsGiB=";

// Returns the termination message after `prefix` of a member with the current template, or "".
std::string lastWords(const SetView& view, const std::string& prefix) {
    const auto outdated = outdatedMembers(view);
    for (const auto* pod : view.pods) {
        if (std::ranges::find(outdated, pod) != outdated.end()) {
            continue;
        }
        const auto server = api::containerStatus(*pod, kPostgresContainer);
        for (const auto& end : {server.exit, server.lastExit}) {
            if (end && end->message.starts_with(prefix)) {
                return base::oneLine(end->message.substr(prefix.size(), kLongestRestoreMessage));
            }
        }
    }
    return "";
}

// Returns the cause of a failed restore. A member that lacks room only suggests `sizeGiB`, so its
// advice is replaced if the PVCs grow automatically.
Cause failedRestore(const Cluster& db, const SetView& view, std::string why) {
    const int64_t needed = restoreNeedsGiB(view);
    const auto& most = db.spec.maxSizeGiB;
    const bool grows = needed > 0 && most >= needed;
    if (needed > 0) {
        why = why.substr(0, why.rfind(most ? ": " : kNeeds));
        why += !most   ? ""
               : grows ? ": the PVCs grow to " + std::to_string(needed) +
                             " GiB, and the restore starts again"
                       : ": raise `database.storage.maxSizeGiB` to " + std::to_string(needed);
    }
    return {
        .reason = "RestoreFailed", .subject = "", .detail = why, .since = "", .needsHelp = !grows};
}

void reportFirstStart(const Cluster& db, const SetView& view, const DatabaseCluster& cluster,
                      base::WallTime now, TierState& out) {
    constexpr size_t kLongestRestoreStep = 120;
    std::string step;
    for (const auto& member : cluster.members) {
        if (!member.tags.restoring.empty()) {
            step = "; " + member.name + " is " + lineOf(member.tags.restoring, kLongestRestoreStep);
        }
    }
    out.progress += step;
    // A member that has refused the backup's version is about to get an image of that version.
    const int64_t refused = majorOfRefusedData(view);
    const bool getsOtherImage = hasDefaultImage(db.app, kDatabaseTier) && refused > 0 &&
                                refused == majorOfImage(db.spec.image);
    if (auto why = lastWords(view, kRestoreFailed); !why.empty() && !getsOtherImage) {
        out.cause = failedRestore(db, view, why);
        out.cause->detail += step;
    } else if (why = lastWords(view, "initdb failed: "); !why.empty()) {
        out.cause = Cause{
            .reason = "InitdbFailed", .subject = "", .detail = why, .since = "", .needsHelp = true};
    } else if (db.spec.restore && out.doing == "WaitingForPrimary") {
        out.doing = "Restoring";
        // A restore needs no deadline from the operator, because the member times out on a silent
        // repository.
        out.hasOwnTimeout = out.hasOwnTimeout || !step.empty();
        const auto& time = db.spec.restore->targetTime;
        reportObserved(db.app,
                       {.kind = "Restore",
                        .set = db.name(),
                        .step = "Restoring",
                        .message = "to " + (time.empty() ? "the end of the archive" : time) + step},
                       now, out);
    }
}

void reportRestore(const Cluster& db, const DatabaseMember& primary, TierState& out) {
    const auto& record = primary.tags.restored;
    if (record && record->application == db.app.namespace_ + "/" + db.app.name) {
        for (const auto& [field, value] : {std::pair{"backup", record->backup},
                                           {"targetTime", record->targetTime},
                                           {"lastTransactionAt", record->lastTransactionAt},
                                           {"finishedAt", record->finishedAt}}) {
            if (!value.empty()) {
                out.summary["restored"][field] = base::cutUtf8(value, kLongestValue);
            }
        }
        out.summary["restored"]["seconds"] = std::max<int64_t>(record->seconds, 0);
    }
    const auto& restore = db.spec.restore;
    if (restore && (!out.summary.contains("restored") ||
                    base::textAt(out.summary, "/restored/targetTime") != restore->targetTime)) {
        out.doing = out.doing.empty() ? "Restoring" : out.doing;
        out.cause = Cause{.reason = "RestoreNotApplied",
                          .subject = "",
                          .detail =
                              "the PVCs already have other data, which a restore never "
                              "overwrites: restore under another name, or remove "
                              "`database.restore` to use this data",
                          .since = "",
                          .needsHelp = true};
    }
}

void warnOfHeldJobs(const DatabaseMember& primary, TierState& out) {
    std::string list;
    for (const auto& one : primary.tags.held) {
        list += (list.empty() ? "" : ", ") + one;
    }
    if (!list.empty()) {
        out.warnings.push_back(
            {.reason = "HeldUntilSwap",
             .message = "these would act beside the original, and are switched off: " +
                        lineOf(list, kLongestRestoreMessage) +
                        ". They start when the application gets web pods, workers or jobs, or when "
                        "you remove `database.restore`"});
    }
}

}  // namespace

bool awaitsSwap(const Cluster& db) {
    const auto& app = db.app.candidate();
    return db.spec.restore && app.web.mostReplicas() == 0 && app.workers.empty() &&
           app.jobs.empty();
}

int64_t restoreNeedsGiB(const SetView& view) {
    const auto why = lastWords(view, kRestoreFailed);
    int64_t out = 0;
    if (const auto found = why.rfind(kNeeds); found != std::string::npos) {
        const auto number = std::string_view(why).substr(found + kNeeds.size());
        std::from_chars(number.begin(), number.end(), out);
    }
    return out;
}

int64_t majorOfRefusedData(const SetView& view) {
    int64_t out = 0;
    if (view.statefulSet == nullptr ||
        base::intAt(*view.statefulSet, "/status/readyReplicas") > 0) {
        return out;
    }
    // These messages come from check_version in operator/patroni/member.py and
    // operator/patroni/backup/recovery.py.
    for (const char* prefix :
         {"the data is of PostgreSQL ", "restore failed: the backup is of PostgreSQL "}) {
        const auto rest = lastWords(view, prefix);
        std::from_chars(rest.data(), rest.data() + rest.size(), out);
    }
    return out;
}

void reportOrigin(const Cluster& db, const SetView& view, const DatabaseCluster& cluster,
                  const std::optional<Json>& settings, base::WallTime now, TierState& out) {
    const auto* primary = cluster.primary();
    if (primary == nullptr) {
        if (db.remembered.database.timeline == 0) {
            reportFirstStart(db, view, cluster, now, out);
        }
        return;
    }
    reportRestore(db, *primary, out);
    if (awaitsSwap(db)) {
        warnOfHeldJobs(*primary, out);
    }
    const auto locale = settings && !settings->empty() ? localeIn(*settings) : "";
    if (!locale.empty() && locale != db.spec.locale && !out.cause) {
        out.cause = Cause{.reason = "LocaleFixed",
                          .subject = db.spec.locale,
                          .detail = "the database was created with " +
                                    base::oneLine(base::cutUtf8(locale, kLongestValue)) +
                                    ", which cannot change: set `database.locale` back",
                          .since = ""};
    }
}

}  // namespace plan
