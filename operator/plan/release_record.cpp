#include "plan/release_record.h"

#include <algorithm>
#include <set>

#include "plan/common/annotations.h"
#include "plan/pod/environment.h"

namespace plan {
namespace {

using base::Json;

constexpr size_t kMostReleases = 10;
// Kubernetes allows 256 kB for all annotations of an object, and copies them to each ReplicaSet.
constexpr size_t kLongestRecord = 96 << 10;

Json variablesAsInSpec(const std::vector<api::EnvVar>& variables) {
    auto out = environmentOf(variables);
    for (auto& variable : out) {
        if (base::at(variable, "/valueFrom/fieldRef") != nullptr) {
            variable["valueFrom"]["fieldRef"].erase("apiVersion");
        }
    }
    return out;
}

Json settingIn(const Json& settings, const std::string& path) {
    return settings.value(path, Json());
}

std::set<std::string> pathsOfBoth(const Json& before, const Json& after) {
    std::set<std::string> out;
    for (const auto* settings : {&before, &after}) {
        for (const auto& setting : settings->items()) {
            out.insert(setting.key());
        }
    }
    return out;
}

Json variablesByName(const Json& variables) {
    auto out = Json::object();
    for (const auto& variable : variables) {
        out[base::textAt(variable, "/name")] = variable;
    }
    return out;
}

// The members of `after` that differ, with null for those that it lacks.
Json differingMembers(const Json& before, const Json& after) {
    auto out = Json::object();
    for (const auto& path : pathsOfBoth(before, after)) {
        if (auto value = settingIn(after, path); !base::sameJson(settingIn(before, path), value)) {
            out[path] = std::move(value);
        }
    }
    return out;
}

// Each release has only what differs from the one before it.
std::vector<RecordedRelease> parseReleases(const std::string& text) {
    const auto parsed = base::parseJson(text);
    if (!parsed || !parsed->is_array()) {
        return {};
    }
    std::vector<RecordedRelease> out;
    auto settings = Json::object();
    for (const auto& item : *parsed) {
        const auto number = base::intAt(item, "/number");
        const auto* changes = base::at(item, "/set");
        if (!number || *number < 1 || *number > INT32_MAX || changes == nullptr ||
            !changes->is_object()) {
            return {};
        }
        for (const auto& change : changes->items()) {
            if (change.value().is_null()) {
                settings.erase(change.key());
            } else {
                settings[change.key()] = change.value();
            }
        }
        out.push_back({.number = *number, .settings = settings});
    }
    return out;
}

}  // namespace

Json releaseSettings(const api::ScalableApp& app) {
    auto out = Json::object();
    const auto put = [&](const std::string& path, Json value) {
        if (value.is_string() ? !base::viewAt(value, "").empty() : !value.empty()) {
            out[path] = std::move(value);
        }
    };
    const auto putProgram = [&](const std::string& prefix, const auto& program) {
        put(prefix + "image", program.image);
        put(prefix + "command", program.command);
        put(prefix + "args", program.args);
        put(prefix + "env", variablesAsInSpec(program.env));
        put(prefix + "envFrom", environmentSourcesOf(program.parts.envFrom));
    };
    put("env", variablesAsInSpec(app.env));
    put("envFrom", environmentSourcesOf(app.envFrom));
    putProgram("web.", app.web);
    for (const auto& worker : app.workers) {
        put("workers." + worker.name + ".name", worker.name);
        putProgram("workers." + worker.name + ".", worker);
    }
    // An earlier image may lack the program that the present command names.
    if (app.migration) {
        put("migration.command", app.migration->command);
    }
    return out;
}

std::vector<std::string> changedSettings(const Json& before, const Json& after) {
    const auto changes = differingMembers(before, after);
    std::vector<std::string> out;
    for (const auto& change : changes.items()) {
        const std::string& path = change.key();
        const auto owner = path.substr(0, path.rfind('.'));
        if (changes.contains(owner + ".name")) {  // the whole worker came or went
            if (path.ends_with(".name")) {
                out.push_back(owner);
            }
            continue;
        }
        const auto variables = path == "env" || path.ends_with(".env")
                                   ? differingMembers(variablesByName(settingIn(before, path)),
                                                      variablesByName(change.value()))
                                   : Json::object();
        for (const auto& variable : variables.items()) {
            out.push_back(path + "." + variable.key());
        }
        if (variables.empty()) {
            out.push_back(path);
        }
    }
    return out;
}

std::vector<RecordedRelease> recordedReleases(const std::vector<const Json*>& deployments) {
    std::vector<RecordedRelease> out;
    for (const auto* deployment : deployments) {
        auto releases = parseReleases(annotationOf(*deployment, kReleasesAnnotation));
        if (!releases.empty() && (out.empty() || releases.back().number > out.back().number)) {
            out = std::move(releases);
        }
    }
    return out;
}

std::string releasesText(std::vector<RecordedRelease> releases) {
    for (; !releases.empty(); releases.erase(releases.begin())) {
        if (releases.size() > kMostReleases) {
            continue;
        }
        auto items = Json::array();
        auto before = Json::object();
        for (const auto& release : releases) {
            items.push_back(
                {{"number", release.number}, {"set", differingMembers(before, release.settings)}});
            before = release.settings;
        }
        if (auto text = base::dumpJson(items); text.size() <= kLongestRecord) {
            return text;
        }
    }
    return "";
}

}  // namespace plan
