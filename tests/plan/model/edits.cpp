#include "plan/model/edits.h"

#include <algorithm>
#include <array>
#include <map>
#include <regex>
#include <set>
#include <sstream>
#include <utility>

#include "api/scalable_app.h"

namespace model_test {
namespace {

using base::Json;

// These have models of their own (README.md).
constexpr std::array kLeftOutOfTheWalk{"geo",
                                       "copy",
                                       "database.sharding",
                                       "database.databases[].cluster",
                                       "database.restore",
                                       "database.import",
                                       "database.upgradeTo",
                                       "migration.shards"};
constexpr size_t kSectionsOfAWalk = 4;

template <class Items>
const auto& oneOf(const Items& items, std::mt19937& random) {
    return *std::next(items.begin(), static_cast<std::ptrdiff_t>(random() % items.size()));
}

// "workers[].env" is "workers", "0" and "env".
std::vector<std::string> keysOfPath(const std::string& path) {
    std::vector<std::string> out;
    std::istringstream text(path);
    for (std::string key; std::getline(text, key, '.');) {
        const bool isList = key.ends_with("[]");
        out.push_back(key.substr(0, key.find('[')));
        if (isList) {
            out.emplace_back("0");
        }
    }
    return out;
}

std::string pointerOfPath(const std::string& path) {
    std::string out;
    for (const auto& key : keysOfPath(path)) {
        out += "/" + key;
    }
    return out;
}

bool isAtOrBelow(const std::string& path, const std::string& above) {
    return path == above || path.starts_with(above + ".") || path.starts_with(above + "[");
}

// How much of the sample comes with its field.
enum class Taking { OnlyTheField, WhatIsMissing, TheSection };

Json withFieldOf(Json spec, const Json& sample, const std::string& path, Taking taking) {
    std::string pointer;
    for (const auto& key : keysOfPath(path)) {
        auto& parent = spec[Json::json_pointer(pointer)];
        if (taking != Taking::OnlyTheField && parent.is_object()) {
            for (const auto& beside : base::at(sample, pointer)->items()) {
                parent.emplace(beside.key(), beside.value());
            }
        }
        pointer += "/" + key;
        if (taking == Taking::TheSection || base::at(spec, pointer) == nullptr) {
            break;
        }
    }
    spec[Json::json_pointer(pointer)] = *base::at(sample, pointer);
    return spec;
}

// A list of named items gets a further one.
std::optional<Json> withItemOf(Json spec, const Json& sample, const std::string& pointer) {
    const auto name = base::viewAt(sample, pointer + "/0/name");
    const auto& present = base::arrayAt(spec, pointer);
    if (name.empty() || present.empty() || std::ranges::any_of(present, [&](const Json& item) {
            return base::viewAt(item, "/name") == name;
        })) {
        return std::nullopt;
    }
    spec[Json::json_pointer(pointer)].push_back(*base::at(sample, pointer + "/0"));
    return spec;
}

// An edit is applied when it is drawn and again when it is walked, and parsing takes long.
bool isValidSpec(const Json& spec) {
    constexpr size_t kMostVerdicts = 1000;
    static std::map<std::string, bool> verdicts;
    if (verdicts.size() >= kMostVerdicts) {
        verdicts.clear();
    }
    const auto [verdict, isNew] = verdicts.try_emplace(base::dumpJson(spec));
    if (isNew) {
        verdict->second = api::parseScalableApp({{"apiVersion", api::kApiVersion},
                                                 {"kind", api::kKind},
                                                 {"metadata", {{"name", "shop"}}},
                                                 {"spec", spec}})
                              .ok();
    }
    return verdict->second;
}

}  // namespace

Edit editByPatch(const std::string& mergePatch) {
    return {.apply = [patch = base::parseJson(mergePatch).value()](Json spec) {
        spec.merge_patch(patch);
        return std::optional(std::move(spec));
    }};
}

Edit drawImage(std::mt19937& random) {
    return editByPatch(R"({"web": {"image": "shop:)" + std::to_string(1 + random() % 4) + "\"}}");
}

Edits::Edits(const Json& schema) : fields_(test::specFields(schema)) {
    std::erase_if(fields_, [](const test::SpecField& field) {
        return std::ranges::any_of(kLeftOutOfTheWalk,
                                   [&](const char* path) { return isAtOrBelow(field.path, path); });
    });
    // The samples of `database.databases` come with shards.
    for (auto& field : fields_) {
        for (auto& sample : field.specs) {
            if (sample.contains("database")) {
                sample["database"].erase("sharding");
            }
        }
    }
    readSchema(schema, "");
    // Every tier has these, and they only hold settings.
    const std::set<std::string> settings{"overrides", "resources", "storage", "health"};
    const std::set<std::string> ofEveryProcess{"env", "envFrom", "imagePullSecrets"};
    for (size_t i = 0; i < fields_.size(); ++i) {
        const auto keys = keysOfPath(fields_[i].path);
        pointers_.push_back(pointerOfPath(fields_[i].path));
        const auto& top = schema.at("properties").at(keys[0]);
        const bool isSection = (top.contains("properties") || top.contains("items")) &&
                               !ofEveryProcess.contains(keys[0]);
        sections_[isSection ? keys[0] : ""].push_back(i);
        auto& switches = switches_[isSection ? keys[0] : ""];
        const bool isFeature =
            keys.size() > 2 && keys[1] != "0" && keys[2] != "0" && !settings.contains(keys[1]);
        for (const auto& path : {keys[0], isFeature ? keys[0] + "." + keys[1] : keys[0]}) {
            if (path != "web" && std::ranges::count(switches, path) == 0) {
                switches.push_back(path);
            }
        }
    }
}

void Edits::readSchema(const Json& schema, const std::string& pointer) {
    static const std::regex kRule(R"(self((?:\.\w+)*) (==|>=) oldSelf\1$)");
    for (const auto& validation : base::arrayAt(schema, "/x-kubernetes-validations")) {
        const auto rule = base::textAt(validation, "/rule");
        std::smatch match;
        if (rule.find("oldSelf") == std::string::npos || !std::regex_search(rule, match, kRule)) {
            continue;
        }
        const auto below = match[1].str().empty() ? "" : pointerOfPath(match[1].str().substr(1));
        const auto* byDefault = base::at(
            schema, std::regex_replace(below, std::regex("/"), "/properties/") + "/default");
        // `storage` has a default, so its rules apply as soon as its tier is there.
        const auto within =
            below.empty()
                ? pointer.substr(0, std::min(pointer.rfind('/'), pointer.find("/storage")))
                : pointer;
        transitions_.push_back({.within = within,
                                .pointer = pointer + below,
                                .mayGrow = match[2] == ">=",
                                .byDefault = byDefault == nullptr ? Json() : *byDefault});
    }
    if (const auto* properties = base::at(schema, "/properties")) {
        for (const auto& property : properties->items()) {
            readSchema(property.value(), pointer + "/" + property.key());
        }
    }
}

bool Edits::allowsChange(const Json& from, const Json& to) const {
    return std::ranges::all_of(transitions_, [&](const Transition& rule) {
        const auto valueIn = [&](const Json& spec) {
            const auto* value = base::at(spec, rule.pointer);
            return value == nullptr ? rule.byDefault : *value;
        };
        return base::at(from, rule.within) == nullptr || base::at(to, rule.within) == nullptr ||
               valueIn(from) == valueIn(to) || (rule.mayGrow && valueIn(from) < valueIn(to));
    });
}

std::optional<Json> Edits::ifValid(const Json& from, Json to) const {
    return to != from && allowsChange(from, to) && isValidSpec(to) ? std::optional(std::move(to))
                                                                   : std::nullopt;
}

std::vector<std::string> Edits::drawSections(std::mt19937& random) const {
    std::set<std::string> out{"", "web"};
    // Its promise holds during the edits of every other section.
    if (random() % 2 == 0) {
        out.insert("maintenance");
    }
    while (out.size() < 2 + kSectionsOfAWalk) {
        out.insert(oneOf(sections_, random).first);
    }
    return {out.begin(), out.end()};
}

// Each branch of the schema is as likely as its siblings, however many fields it has.
const test::SpecField& Edits::fieldBelow(const std::string& path, std::mt19937& random) const {
    std::set<std::string> branches;
    const test::SpecField* itself = nullptr;
    for (const auto& field : fields_) {
        if (isAtOrBelow(field.path, path)) {
            const auto next = field.path.find('.', path.size());
            branches.insert(field.path.substr(0, field.path.find_first_of(".[", next + 1)));
            itself = field.path == path ? &field : itself;
        }
    }
    branches.erase(path);
    if (itself != nullptr && random() % (branches.size() / 4 + 1) == 0) {
        return *itself;
    }
    return fieldBelow(oneOf(branches, random), random);
}

Edit Edits::setting(const test::SpecField& field, std::mt19937& random) const {
    auto sample = oneOf(field.specs, random);
    const auto pointer = pointerOfPath(field.path);
    if (const auto number = base::intAt(sample, pointer)) {
        sample[Json::json_pointer(pointer)] = *number + oneOf(std::array{-1, 0, 0, 2}, random);
    }
    const bool appends = random() % 2 == 0;
    return {.apply = [this, sample, pointer, appends, path = field.path](const Json& spec) {
        if (auto longer = appends ? withItemOf(spec, sample, pointer) : std::nullopt) {
            return ifValid(spec, std::move(*longer));
        }
        for (const auto taking :
             {Taking::OnlyTheField, Taking::WhatIsMissing, Taking::TheSection}) {
            auto next = withFieldOf(spec, sample, path, taking);
            if (isValidSpec(next)) {
                return ifValid(spec, std::move(next));
            }
        }
        return std::optional<Json>();
    }};
}

Edit Edits::removing(const std::string& path) const {
    return {.apply = [this, pointer = pointerOfPath(path)](const Json& spec) {
        if (base::at(spec, pointer) == nullptr) {
            return std::optional<Json>();
        }
        return ifValid(spec, spec.patch(Json::array({{{"op", "remove"}, {"path", pointer}}})));
    }};
}

Edit Edits::drawAny(const Json& spec, const std::string& section, std::mt19937& random) const {
    const auto isSet = [&](const std::string& path) {
        return base::at(spec, pointerOfPath(path)) != nullptr;
    };
    const auto& anyField = fields_[oneOf(sections_.at(section), random)];
    const auto& switches = switches_.at(section);
    switch (random() % 10) {
        case 0:
            return drawImage(random);
        case 1:
        case 2:
            return setting(anyField, random);
        case 3:
        case 4: {
            const auto& field = section.empty() ? anyField : fieldBelow(section, random);
            return isSet(field.path) && random() % 2 == 0 ? removing(field.path)
                                                          : setting(field, random);
        }
        default: {
            const auto& path = oneOf(switches, random);
            return isSet(path) ? removing(path) : setting(fieldBelow(path, random), random);
        }
    }
}

Edit Edits::draw(const Json& spec, const std::vector<std::string>& sections,
                 std::mt19937& random) const {
    while (true) {
        auto edit = drawAny(spec, oneOf(sections, random), random);
        if (const auto next = edit.apply(spec); next && *next != spec) {
            return edit;
        }
    }
}

std::vector<const test::SpecField*> Edits::shareOf(uint32_t seed) const {
    const size_t part = seed % kSeedsForAllFields;
    std::vector<const test::SpecField*> out;
    for (size_t i = part * fields_.size() / kSeedsForAllFields;
         i < (part + 1) * fields_.size() / kSeedsForAllFields; ++i) {
        out.push_back(&fields_[i]);
    }
    return out;
}

std::optional<Edit> Edits::drawChange(const Json& spec, const test::SpecField& field,
                                      std::mt19937& random) const {
    constexpr int kAttempts = 6;
    for (int i = 0; i < kAttempts; ++i) {
        if (auto edit = setting(field, random); edit.apply(spec)) {
            return edit;
        }
    }
    return std::nullopt;
}

std::optional<Edit> Edits::drawNewValue(const Json& spec, std::mt19937& random) const {
    std::vector<size_t> present;
    for (size_t i = 0; i < fields_.size(); ++i) {
        if (const auto* value = base::at(spec, pointers_[i]);
            value != nullptr && value->is_primitive()) {
            present.push_back(i);
        }
    }
    std::ranges::shuffle(present, random);
    for (const size_t i : present) {
        for (const auto& sample : fields_[i].specs) {
            Edit edit{.apply = [this, pointer = pointers_[i],
                                value = *base::at(sample, pointers_[i])](const Json& from) {
                if (base::at(from, pointer) == nullptr) {
                    return std::optional<Json>();
                }
                auto to = from;
                to[Json::json_pointer(pointer)] = value;
                return ifValid(from, std::move(to));
            }};
            if (edit.apply(spec)) {
                return edit;
            }
        }
    }
    return std::nullopt;
}

std::set<std::string> Edits::fieldsWithNewValue(const Json& from, const Json& to) const {
    auto out = changedFields(from, to);
    std::erase_if(out, [&](const std::string& path) {
        const auto pointer = pointerOfPath(path);
        return base::at(from, pointer) == nullptr || base::at(to, pointer) == nullptr;
    });
    return out;
}

std::set<std::string> Edits::changedFields(const Json& from, const Json& to) const {
    std::set<std::string> out;
    for (size_t i = 0; i < fields_.size(); ++i) {
        const auto* before = base::at(from, pointers_[i]);
        const auto* after = base::at(to, pointers_[i]);
        if (before == nullptr || after == nullptr ? before != after : *before != *after) {
            out.insert(fields_[i].path);
        }
    }
    return out;
}

}  // namespace model_test
