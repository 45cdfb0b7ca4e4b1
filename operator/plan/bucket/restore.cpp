#include "plan/bucket/restore.h"

#include <string>
#include <string_view>
#include <utility>

#include "base/text.h"
#include "plan/bucket/address.h"
#include "plan/bucket/backup.h"
#include "plan/bucket/pods.h"

namespace plan {
namespace {

using base::Json;

// The termination messages of operator/patroni/backup/files/restore.py.
constexpr std::string_view kFilesFailed = "restore failed: ";
constexpr size_t kLongestFilesMessage = 400;
constexpr size_t kLongestFilesValue = 64;

// Null: the pod has not started, or is about to be replaced with a corrected one.
const Json* restorerStatus(const api::ScalableApp& app, const Observed& observed) {
    const auto view = observeSet(bucketSet(app), observed);
    if (view.pods.empty() || !outdatedMembers(view).empty()) {
        return nullptr;
    }
    for (const auto& one : base::arrayAt(*view.pods.front(), "/status/initContainerStatuses")) {
        if (base::viewAt(one, "/name") == kRestoreContainer) {
            return &one;
        }
    }
    return nullptr;
}

// Within the bounds of the schema.
Json restoreRecord(const Json& from) {
    Json out = Json::object();
    for (const std::string name : {"copy", "takenAt"}) {
        if (const auto text = base::textAt(from, "/" + name); !text.empty()) {
            out[name] = text.substr(0, kLongestFilesValue);
        }
    }
    for (const std::string name : {"files", "gapSeconds"}) {
        if (const auto number = base::intAt(from, "/" + name)) {
            out[name] = *number;
        }
    }
    return out;
}

void reportUnfinishedRestore(const Json& container, TierState& out) {
    for (const char* field : {"/state/terminated/message", "/lastState/terminated/message"}) {
        if (const auto message = base::textAt(container, field);
            message.starts_with(kFilesFailed)) {
            out.cause = Cause{
                .reason = "RestoreFailed",
                .subject = "",
                .detail = base::oneLine(message.substr(kFilesFailed.size(), kLongestFilesMessage)),
                .since = "",
                .needsHelp = true,
                .fix =
                    "correct that, and the pod tries again by itself; without "
                    "`database.restore` it starts with the files that it has"};
            return;
        }
    }
    if (base::at(container, "/state/running") != nullptr && (!out.cause || out.cause->starting)) {
        out.cause.reset();
        out.doing = "Restoring";
        out.progress = "restoring the files";
    }
}

}  // namespace

bool restoresFiles(const api::ScalableApp& app) {
    const bool isWithheld = app.copy && (!app.copy->mask.empty() || app.copy->streamed);
    return hasOwnBucket(app) && app.database && app.database->restore && !isWithheld;
}

void reportFileRestore(const api::ScalableApp& app, const Observed& observed, TierState& out) {
    if (!restoresFiles(app)) {
        return;
    }
    const auto* before = base::at(app.remembered.bucket, "/restored");
    Json record = before == nullptr ? Json::object() : restoreRecord(*before);
    if (const auto* container = restorerStatus(app, observed)) {
        if (base::intAt(*container, "/state/terminated/exitCode") != 0) {
            reportUnfinishedRestore(*container, out);
        } else if (auto result =
                       base::parseJson(base::textAt(*container, "/state/terminated/message"))) {
            record = restoreRecord(*result);
        }
    }
    if (record.empty()) {
        return;
    }
    if (!record.contains("copy")) {
        out.warnings.push_back(
            {.reason = "NoFilesRestored",
             .message = "the source of `database.restore` has no copy of a bucket's files, so "
                        "none were restored; remove `database.restore` to end this warning"});
    }
    out.summary["restored"] = std::move(record);
}

}  // namespace plan
