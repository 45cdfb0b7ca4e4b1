#include "cli/release/settings_rollback.h"

#include <algorithm>
#include <map>

#include "api/scalable_app.h"

namespace cli {
namespace {

using base::Json;
using base::textAt;

// Empty if the status was lost.
std::string outcomeOfRelease(const Json& app, int64_t number) {
    for (const auto& entry : base::arrayAt(app, "/status/web/releases")) {
        if (base::intAt(entry, "/number") == number) {
            return textAt(entry, "/outcome");
        }
    }
    return "";
}

// Where the spec has each setting that can be put back. A worker or a migration that only one of the
// two releases has is left alone: the record lacks the rest of its fields.
std::map<std::string, std::string> restorablePaths(const Json& app, const Json& then) {
    std::map<std::string, std::string> out{{"env", "/spec/env"}, {"envFrom", "/spec/envFrom"}};
    const auto addProgram = [&](const std::string& prefix, const std::string& pointer) {
        for (const char* field : {"image", "command", "args", "env", "envFrom"}) {
            out[prefix + field] = pointer + field;
        }
    };
    addProgram("web.", "/spec/web/");
    const auto& workers = base::arrayAt(app, "/spec/workers");
    for (size_t i = 0; i < workers.size(); ++i) {
        if (const auto prefix = "workers." + textAt(workers[i], "/name") + ".";
            then.contains(prefix + "name")) {
            addProgram(prefix, "/spec/workers/" + std::to_string(i) + "/");
        }
    }
    if (base::at(app, "/spec/migration") != nullptr && then.contains("migration.command")) {
        out["migration.command"] = "/spec/migration/command";
    }
    return out;
}

SettingsRollback rollbackTo(const Json& app, const Json& now,
                            const plan::RecordedRelease& release) {
    const auto& then = release.settings;
    SettingsRollback out{.number = release.number, .image = textAt(then, "/web.image")};
    out.patch.push_back({{"op", "test"},
                         {"path", "/metadata/generation"},
                         {"value", base::intAt(app, "/metadata/generation").value_or(0)}});
    auto after = now;
    for (const auto& [path, pointer] : restorablePaths(app, then)) {
        if (base::sameJson(now.value(path, Json()), then.value(path, Json()))) {
            continue;
        }
        if (then.contains(path)) {
            after[path] = then.at(path);
            out.patch.push_back({{"op", "add"}, {"path", pointer}, {"value", then.at(path)}});
        } else {
            after.erase(path);
            out.patch.push_back({{"op", "remove"}, {"path", pointer}});
        }
    }
    for (const auto& name : plan::changedSettings(now, after)) {
        const bool isImage =
            name.ends_with(".image") && (now.contains(name) || then.contains(name));
        out.changes.push_back(isImage ? name + ": " + textAt(now, "/" + name, "web.image") +
                                            " -> " + textAt(then, "/" + name, "web.image")
                                      : name);
    }
    for (const auto& name : plan::changedSettings(after, then)) {
        out.notes.push_back(name + " was added or removed since then, and stays as it is now");
    }
    return out;
}

void addMigrationsSince(const Json& app, SettingsRollback& out) {
    bool migrated = false;
    for (const auto& entry : base::arrayAt(app, "/status/web/releases")) {
        const int64_t number = base::intAt(entry, "/number").value_or(0);
        if (number > out.number && base::at(entry, "/migration") != nullptr) {
            migrated = true;
            out.brokenBy = textAt(entry, "/migration") == "BreaksPrevious" ? number : out.brokenBy;
        }
    }
    if (migrated) {
        out.notes.emplace_back("the database keeps what later migrations have changed");
    }
}

}  // namespace

base::Result<SettingsRollback> planRollback(const Json& app,
                                            const std::vector<plan::RecordedRelease>& releases,
                                            int64_t number) {
    const auto parsed = api::parseScalableApp(app, api::UnknownFields::Ignore);
    if (!parsed) {
        return base::fail(parsed.error().message);
    }
    const auto now = plan::releaseSettings(*parsed);
    std::string known;
    for (size_t count = releases.size(); count > 0; --count) {
        const auto* release = &releases[count - 1];
        known += (known.empty() ? "" : ", ") + std::to_string(release->number);
        const auto outcome = outcomeOfRelease(app, release->number);
        if (number == 0 ? !outcome.empty() && outcome != "Released" : release->number != number) {
            continue;
        }
        if (auto out = rollbackTo(app, now, *release); !out.changes.empty()) {
            addMigrationsSince(app, out);
            return out;
        }
        if (number != 0) {
            return base::fail(parsed->name + " already has the settings of release " +
                              std::to_string(number));
        }
    }
    if (releases.size() < 2) {
        return base::fail("no earlier release of " + parsed->name +
                          " is recorded; `kubectl scalableapp rollback` can restore an image from "
                          "the ReplicaSets");
    }
    return base::fail((number == 0 ? parsed->name + " has no other release that was rolled out"
                                   : "release " + std::to_string(number) + " is not recorded") +
                      "; --to takes one of: " + known);
}

}  // namespace cli
