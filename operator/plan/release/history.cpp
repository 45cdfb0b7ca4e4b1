#include "plan/release/history.h"

#include <algorithm>
#include <string>
#include <string_view>
#include <vector>

#include "api/release_entry.h"
#include "plan/common/children.h"
#include "plan/common/region.h"
#include "plan/pod/web_pods.h"
#include "plan/release/candidate.h"
#include "plan/release/migrated.h"
#include "plan/release/outcome.h"
#include "plan/release/release_record.h"
#include "plan/release/restored_data.h"
#include "plan/release/stored.h"

namespace plan {
namespace {

using api::ScalableApp;
using base::Json;

// The limits of the CRD.
constexpr size_t kListedReleases = 10;
constexpr size_t kListedChanges = 16;

int64_t numberOfRelease(const Json& entry) {
    return base::intAt(entry, "/number").value_or(0);
}

struct ReleaseRecord {
    std::vector<RecordedRelease> releases;  // the last one is the spec's release
    bool stored = false;                    // whether the store already has the last release
};

bool isSameRelease(const Json& one, const Json& other) {
    return differingSettings(one, other).empty();
}

Json settingsWithFacts(const ScalableApp& app, const Observed& observed) {
    auto out = releaseSettings(app);
    if (!writesHere(app) || isDraining(app)) {
        out[release_fact::kStandby] = true;
    }
    if (app.migration && mayRollOut(app, observed)) {
        out[release_fact::kMigrated] = true;
    }
    if (returnsToMigratedRelease(app, observed)) {
        out[release_fact::kReturned] = true;
    }
    return out;
}

ReleaseRecord currentRecord(const ScalableApp& app, const Observed& observed) {
    auto releases = storedReleases(observed);
    auto settings = settingsWithFacts(app, observed);
    if (!releases.empty() && isSameRelease(releases.back().settings, settings)) {
        // This also completes a short record (`hasAllSettings`) under its number.
        releases.back().settings = std::move(settings);
        return {.releases = std::move(releases), .stored = true};
    }
    // Without a record, the last number stays. Otherwise it would rise with every unapplied plan.
    const auto& history = app.remembered.release.history;
    const int64_t first = history.empty() ? 1 : numberOfRelease(history.back());
    releases.push_back({.number = releases.empty() ? first : releases.back().number + 1,
                        .settings = std::move(settings)});
    return {.releases = std::move(releases)};
}

bool hasEnded(const Json& entry) {
    return base::at(entry, "/finishedAt") != nullptr;
}

// Returns the status entry of the spec's release, without its outcome.
Json describedRelease(const ScalableApp& app, const std::vector<RecordedRelease>& releases,
                      const std::string& startedAt) {
    const auto& last = releases.back();
    Json out{{"number", last.number}, {"image", app.web.image}, {"startedAt", startedAt}};
    if (releases.size() < 2) {
        return out;
    }
    const auto& previous = releases[releases.size() - 2].settings;
    auto changes = changedSettings(previous, last.settings);
    if (changes.size() > kListedChanges) {
        const size_t more = changes.size() - kListedChanges + 1;
        changes.resize(kListedChanges);
        changes.back() = "and " + std::to_string(more) + " more";
    }
    out["changes"] = changes;
    const auto same = std::find_if(releases.rbegin() + 1, releases.rend(), [&](const auto& one) {
        // An incomplete record can match both releases, and then does not count as a rollback.
        return isSameRelease(one.settings, last.settings) && !isSameRelease(one.settings, previous);
    });
    if (same != releases.rend()) {
        out["returnsTo"] = same->number;
    }
    return out;
}

// Ends the entry of a release that `next` replaces.
void closeRelease(Json& entry, const Json& next) {
    const auto outcome = base::textAt(entry, "/outcome");
    if (outcome != "MigrationFailed" && outcome != "Withdrawn") {
        const bool undone = base::at(next, "/returnsTo") != nullptr;
        if (undone || !api::isGoodRelease(entry)) {
            entry["outcome"] = undone ? "RolledBack" : "Superseded";
        }
    }
    if (!hasEnded(entry)) {
        entry["finishedAt"] = next.at("startedAt");
    }
    entry.erase("heldBy");
    if (entry.contains("cause")) {  // the pods end, and ten causes would fill the status
        entry["cause"] = statusOfCause({.tier = base::textAt(entry, "/cause/tier"),
                                        .reason = base::textAt(entry, "/cause/reason")});
    }
}

// Reopens the entry of a release whose successor was never applied, as in a paused application.
void reopenRelease(Json& entry) {
    if (api::releaseServedAt(entry).empty()) {
        entry.erase("finishedAt");
    } else {
        entry["outcome"] = api::kReleasedOutcome;
    }
}

void writeOutcome(const ReleaseOutcome& outcome, HeldBy holder, const std::string& now,
                  Json& entry) {
    entry["outcome"] = outcome.outcome;
    entry.erase("heldBy");
    entry.erase("cause");
    if (holder != HeldBy::Nothing) {
        entry["heldBy"] = nameOf(holder);
    }
    if (outcome.cause) {
        entry["cause"] = statusOfCause(*outcome.cause);
    }
    if (api::isGoodRelease(entry)) {
        entry["servedAt"] = now;
        entry["finishedAt"] = now;
    }
}

bool changesSetting(const Json& entry, const char* path) {
    return std::ranges::count(base::arrayAt(entry, "/changes"), path) > 0;
}

// Reports an event for a release that changes only settings. web/releases.cpp reports a new image.
void reportSettingsEvent(const Json& entry, const char* reason, const char* verb, TierState& out) {
    std::string changes;
    for (const auto& change : base::arrayAt(entry, "/changes")) {
        changes += (changes.empty() ? "" : ", ") + base::textAt(change, "");
    }
    if (!changes.empty() && !changesSetting(entry, "web.image")) {
        out.events.push_back(
            {.reason = reason,
             .action = "Release",
             .note = "web: release " + std::to_string(numberOfRelease(entry)) + verb + changes});
    }
}

}  // namespace

std::vector<RecordedRelease> releasesUpTo(const ScalableApp& app, const Observed& observed) {
    return currentRecord(app, observed).releases;
}

bool isUnlistedRelease(const ScalableApp& app, const Observed& observed) {
    const auto& listed = app.remembered.release.history;
    return !listed.empty() &&
           releasesUpTo(app, observed).back().number > numberOfRelease(listed.back());
}

void reportHistory(const Releases& releases, const Observed& observed,
                   std::vector<TierReport>& reports) {
    const auto web = std::ranges::find_if(reports, [](const TierReport& report) {
        return report.tier->name == std::string_view(kWebTier);
    });
    if (web == reports.end()) {
        return;
    }
    const auto& app = releases.candidate();
    auto& out = web->state;
    warnOfRestoredData(app, observed, out);
    const auto deployments = liveWebDeployments(observed);
    auto history = app.remembered.release.history;
    if (deployments.empty()) {
        if (!history.empty()) {
            out.summary["releases"] = history;
        }
        return;
    }
    const auto record = currentRecord(app, observed);
    const int64_t number = record.releases.back().number;
    const auto now = base::formatTime(observed.now);
    const auto isLater = [&](const Json& entry) { return numberOfRelease(entry) > number; };
    if (std::erase_if(history, isLater) > 0 && !history.empty() &&
        numberOfRelease(history.back()) == number) {
        reopenRelease(history.back());
    }
    if (history.empty() || numberOfRelease(history.back()) != number) {
        auto entry = describedRelease(app, record.releases, now);
        if (!history.empty()) {
            closeRelease(history.back(), entry);
            reportSettingsEvent(entry, "ReleaseStarted", " changes ", out);
        }
        history.push_back(std::move(entry));
    } else if (!record.stored && record.releases.size() > 1) {
        // The spec may change again before the record is stored.
        history.back() =
            describedRelease(app, record.releases, base::textAt(history.back(), "/startedAt"));
    }
    auto& last = history.back();
    const bool migrates = record.releases.size() == 1 || changesSetting(last, "web.image") ||
                          changesSetting(last, "migration.command") ||
                          changesSetting(last, "migration.args");
    if (!hasEnded(last)) {
        const auto outcome = outcomeOf(releases, observed, reports);
        if (app.migration && migrates) {
            last["migration"] = outcome.migration;
        }
        const bool isStored = record.stored || record.releases.size() == 1;
        writeOutcome(isStored || outcome.outcome != api::kReleasedOutcome
                         ? outcome
                         : ReleaseOutcome{.outcome = "RollingOut", .migration = ""},
                     releases.heldBy(), now, last);
        if (api::isGoodRelease(last)) {
            reportSettingsEvent(last, last.contains("returnsTo") ? "RolledBack" : "Released",
                                " has changed ", out);
        }
    }
    history.erase(history.begin(), history.end() - static_cast<ptrdiff_t>(
                                                       std::min(history.size(), kListedReleases)));
    out.summary["releases"] = history;
}

}  // namespace plan
