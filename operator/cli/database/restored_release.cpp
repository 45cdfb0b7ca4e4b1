#include "cli/database/restored_release.h"

#include <algorithm>
#include <utility>

#include "api/release_entry.h"
#include "api/scalable_app.h"
#include "base/result.h"
#include "cli/release/settings_rollback.h"
#include "plan/release/migrated.h"

namespace cli {
namespace {

using base::Json;
using base::textAt;

std::optional<base::WallTime> timeInField(const Json& object, const char* pointer) {
    base::WallTime out;
    return base::parseTime(textAt(object, pointer), out) ? std::optional(out) : std::nullopt;
}

struct HistoryAtMoment {
    const Json* served = nullptr;    // the last release that was completely rolled out
    const Json* migrated = nullptr;  // the last release whose migration may have begun
};

HistoryAtMoment historyAtMoment(const Json& app, base::WallTime moment) {
    const auto& history = base::arrayAt(app, "/status/web/releases");
    HistoryAtMoment out;
    for (size_t i = 0; i < history.size(); ++i) {
        const auto& entry = history[i];
        const auto started = timeInField(entry, "/startedAt");
        if (!started || *started >= moment) {
            break;
        }
        const auto* next = i + 1 < history.size() ? &history[i + 1] : nullptr;
        if (base::WallTime served;
            base::parseTime(api::releaseServedAt(entry, next), served) && served <= moment) {
            out.served = &entry;
        }
        // A rollback to an earlier release does not change the schema.
        if (entry.contains("migration") && !entry.contains("returnsTo")) {
            out.migrated = &entry;
        }
    }
    return out;
}

// Whether the serving release's migration is the last one that may have run by that moment.
bool hasLastMigration(const HistoryAtMoment& history,
                      const std::vector<plan::RecordedRelease>& records) {
    const auto recordOf = [&](const Json& entry) {
        return std::ranges::find(records, base::intAt(entry, "/number").value_or(0),
                                 &plan::RecordedRelease::number);
    };
    if (history.migrated == nullptr) {
        return true;
    }
    const auto served = recordOf(*history.served);
    const auto migrated = recordOf(*history.migrated);
    return served != records.end() && migrated != records.end() &&
           plan::haveSameMigration(served->settings, migrated->settings);
}

std::string releaseInWords(const Json& entry) {
    return "release " + std::to_string(base::intAt(entry, "/number").value_or(0)) + " (" +
           textAt(entry, "/image") + ")";
}

base::Result<RestoredRelease> withSettingsOf(const Json& entry, Json app,
                                             const std::vector<plan::RecordedRelease>& records) {
    const int64_t number = base::intAt(entry, "/number").value_or(0);
    const auto record = std::ranges::find(records, number, &plan::RecordedRelease::number);
    const auto parsed = api::parseScalableApp(app, api::UnknownFields::Ignore);
    if (record == records.end() || !parsed) {
        return base::fail("its settings are not recorded");
    }
    if (plan::differingSettings(plan::releaseSettings(*parsed), record->settings).empty()) {
        return RestoredRelease{.object = std::move(app)};
    }
    // The status is dropped, because its later migrations do not apply to the restored data.
    app.erase("status");
    app["metadata"]["generation"] = parsed->generation;
    const auto rollback = planRollback(app, records, number);
    if (!rollback) {
        return base::fail(rollback.error().message);
    }
    RestoredRelease out{.object = app.patch(rollback->patch)};
    out.notes.emplace_back(
        "The present spec has another release. Keep your pipeline and GitOps from deploying that "
        "one to the restored data until it is corrected.");
    for (const auto& note : rollback->notes) {
        out.notes.push_back("Note: " + note + ".");
    }
    return out;
}

void noteWorkersAndJobs(const std::string& remedy, RestoredRelease& out) {
    std::string names;
    for (const std::string list : {"workers", "jobs"}) {
        for (const auto& program : base::arrayAt(out.object, "/spec/" + list)) {
            names += (names.empty() ? "" : ", ") + list + "." + textAt(program, "/name");
        }
    }
    if (!names.empty()) {
        out.notes.push_back("These start on the restored data too: " + names + ". " + remedy);
    }
}

RestoredRelease withUnknownRelease(const Json& app, const std::string& why) {
    RestoredRelease out{.object = app};
    out.notes.push_back(why + " The complete manifest has " + textAt(app, "/spec/web/image") +
                        ": if that is newer than the data, set `web.image` to the earlier image.");
    if (out.object.at("spec").erase("migration") > 0) {
        out.notes.emplace_back(
            "It has no `migration`, because that could change the restored data. Add it again once "
            "the image is right.");
    }
    noteWorkersAndJobs("Remove those that are newer than the data, or did the damage.", out);
    return out;
}

}  // namespace

std::optional<base::WallTime> restoredMoment(const Json& app, const std::string& targetTime,
                                             const Json& restored) {
    // A finished restore may have used another target time than this command.
    const auto time = base::at(restored, "/status/database/restored") == nullptr
                          ? targetTime
                          : textAt(restored, "/status/database/restored/targetTime");
    if (!time.empty()) {
        base::WallTime target;
        return base::parseTime(time, target) ? std::optional(target) : std::nullopt;
    }
    const auto latest = timeInField(app, "/status/backup/latest");
    // The archive has grown since the restore began, so the restore's start limits the end time.
    const auto began = timeInField(restored, "/metadata/creationTimestamp");
    const auto end = latest && began ? std::min(latest, began) : latest;
    const auto lastCommit = timeInField(restored, "/status/database/restored/lastTransactionAt");
    if (!end || !lastCommit) {
        return end;
    }
    // The archive may have been behind: a migration that began after the last commit is not in it.
    for (const auto& entry : base::arrayAt(app, "/status/web/releases")) {
        const auto started = timeInField(entry, "/startedAt");
        if (entry.contains("migration") && started && *started >= *lastCommit && *started < *end) {
            return started;
        }
    }
    // The status's `latest` may be five minutes old, so the last restored commit can be later.
    return std::max(*end, *lastCommit);
}

RestoredRelease releaseAt(const Json& app, const std::vector<plan::RecordedRelease>& records,
                          std::optional<base::WallTime> moment) {
    const auto history =
        moment && !records.empty() ? historyAtMoment(app, *moment) : HistoryAtMoment();
    if (!moment || history.served == nullptr) {
        return withUnknownRelease(app, "The release that served at that moment is not known.");
    }
    const auto served = "At " + base::formatTime(*moment) + ", " + releaseInWords(*history.served);
    auto out = withSettingsOf(*history.served, app, records);
    if (!out) {
        return withUnknownRelease(app, served + " served, but " + out.error().message + ".");
    }
    out->notes.insert(out->notes.begin(), served + " served. The complete manifest has it.");
    // The migration is dropped, because some migration tools fail on a schema newer than theirs.
    if (!hasLastMigration(history, records) && out->object.at("spec").erase("migration") > 0) {
        out->notes.push_back("The data may already have the migration of " +
                             releaseInWords(*history.migrated) +
                             ". So the manifest has no `migration`: add it with the next release.");
    }
    noteWorkersAndJobs("Remove any that did the damage.", *out);
    return std::move(*out);
}

}  // namespace cli
