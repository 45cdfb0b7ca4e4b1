#include "plan/release/release_record.h"

#include <algorithm>
#include <set>

#include "api/selection.h"
#include "plan/common/annotations.h"

namespace plan {
namespace {

using base::Json;

constexpr size_t kMostReleases = 10;
// The size limit of the release history's annotation, in bytes. Kubernetes allows 256 kB for all of
// an object's annotations. The rest is left for another one, which stores the serving spec.
constexpr size_t kLongestRecord = 96 << 10;

bool endsInField(const std::string& path, std::initializer_list<std::string_view> fields) {
    return std::ranges::contains(fields, std::string_view(path).substr(path.rfind('.') + 1));
}

bool knowsSetting(const Json& settings, const std::string& path) {
    const bool ofJob = path.starts_with("jobs.");
    if (settings.contains(release_fact::kStandby) && (ofJob || path.starts_with("workers."))) {
        return false;
    }
    return hasAllSettings(settings) ||
           (!ofJob && endsInField(path, {"name", "image", "command", "args", "env", "envFrom"}));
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

// Returns the settings of `after` that differ from `before`, with null for removed settings.
Json differingMembers(const Json& before, const Json& after) {
    auto out = Json::object();
    for (const auto& path : pathsOfBoth(before, after)) {
        if (auto value = settingIn(after, path); !base::sameJson(settingIn(before, path), value)) {
            out[path] = std::move(value);
        }
    }
    return out;
}

// Parses the release history, in which each release has only its differences from the one before.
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

api::Effect effectOfSetting(const std::string& path) {
    if (endsInField(path, {"imagePullSecrets", release_fact::kTiers, release_fact::kStandby,
                           release_fact::kMigrated, release_fact::kReturned})) {
        return api::Effect::Immediate;
    }
    const size_t first = path.find('.');
    const size_t last = path.rfind('.');
    const auto* field =
        api::declaredField(first == last ? path : path.substr(0, first) + "[]" + path.substr(last));
    // A newer operator may have recorded a field that this one does not know.
    return field == nullptr ? api::Effect::Release : field->traits.effect;
}

bool hasAllSettings(const Json& settings) {
    return settings.contains("web.port");
}

std::vector<std::string> differingSettings(const Json& before, const Json& after) {
    const auto changes = differingMembers(before, after);
    std::vector<std::string> out;
    for (const auto& change : changes.items()) {
        const std::string& path = change.key();
        if (effectOfSetting(path) >= api::Effect::Release && knowsSetting(before, path) &&
            knowsSetting(after, path)) {
            out.push_back(path);
        }
    }
    return out;
}

std::vector<std::string> changedSettings(const Json& before, const Json& after) {
    const auto paths = differingSettings(before, after);
    std::vector<std::string> out;
    for (const auto& path : paths) {
        const auto owner = path.substr(0, path.rfind('.'));
        // A changed `.name` means a worker or job was added or removed. List it, not its fields.
        if (std::ranges::contains(paths, owner + ".name")) {
            if (path.ends_with(".name")) {
                out.push_back(owner);
            }
            continue;
        }
        const auto variables = path == "env" || path.ends_with(".env")
                                   ? differingMembers(variablesByName(settingIn(before, path)),
                                                      variablesByName(settingIn(after, path)))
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

std::vector<RecordedRelease> recordedReleases(const Json& store) {
    return parseReleases(annotationOf(store, kReleasesAnnotation));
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
