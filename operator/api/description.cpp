#include "api/description.h"

#include <algorithm>

#include "api/fields.h"

namespace api {
namespace {

using base::Json;

constexpr int64_t kMostInt32 = INT32_MAX;

// What base::Quantity takes but for signs and exponents, which nobody writes.
constexpr const char* kQuantity = R"(^([0-9]+|[0-9]+\.[0-9]+)([numkMGTPE]|[KMGTPE]i)?$)";

Json listOf(Json items, const ListBounds& bounds) {
    return {{"type", "array"},
            {"minItems", bounds.least},
            {"maxItems", bounds.most},
            {"x-kubernetes-list-type", "atomic"},
            {"items", std::move(items)}};
}

Json textOf(const TextBounds& bounds) {
    Json out{{"type", "string"}, {"minLength", bounds.least}, {"maxLength", bounds.most}};
    if (bounds.pattern != nullptr) {
        out["pattern"] = bounds.pattern;
    }
    return out;
}

Json wordOf(const std::vector<std::string>& values) {
    return {{"type", "string"}, {"enum", values}};
}

Json mapOf(Json values, size_t maxProperties) {
    return {{"type", "object"},
            {"minProperties", 0},
            {"maxProperties", maxProperties},
            {"additionalProperties", std::move(values)}};
}

}  // namespace

void Description::add(const char* name, std::string_view about, Json field, Json byDefault) {
    Json described{{"description", about}};
    described.update(field);
    if (!byDefault.is_null() &&
        std::find(required_.begin(), required_.end(), name) == required_.end()) {
        described["default"] = std::move(byDefault);
    }
    properties_[name] = std::move(described);
}

void Description::text(const char* name, std::string_view about, TextBounds bounds,
                       Json byDefault) {
    bool none = byDefault == "" && !bounds.emptyByDefault;
    add(name, about, textOf(bounds), none ? Json() : std::move(byDefault));
}

void Description::integer(const char* name, std::string_view about, IntegerBounds bounds,
                          Json byDefault) {
    add(name, about,
        {{"type", "integer"},
         {"format", bounds.most > kMostInt32 ? "int64" : "int32"},
         {"minimum", bounds.least},
         {"maximum", bounds.most}},
        std::move(byDefault));
}

void Description::boolean(const char* name, std::string_view about, Json byDefault) {
    add(name, about, {{"type", "boolean"}}, std::move(byDefault));
}

void Description::oneOf(const char* name, std::string_view about,
                        const std::vector<std::string>& values, const std::string& byDefault) {
    // The empty one is a default only where it may be written.
    bool none = std::find(values.begin(), values.end(), byDefault) == values.end();
    add(name, about, wordOf(values), none ? Json() : Json(byDefault));
}

void Description::texts(const char* name, std::string_view about, size_t maxItems,
                        size_t maxLength) {
    add(name, about, listOf(textOf({0, maxLength}), {.most = maxItems}), nullptr);
}

void Description::words(const char* name, std::string_view about,
                        const std::vector<std::string>& values) {
    add(name, about, listOf(wordOf(values), {.most = values.size()}), nullptr);
    different(name);
}

void Description::textMap(const char* name, std::string_view about, size_t maxProperties,
                          size_t maxLength) {
    add(name, about, mapOf(textOf({0, maxLength}), maxProperties), nullptr);
}

// No type can say "an object or a text", and no rule can look into what has none: length and pattern
// are those of a text.
void Description::jsonObject(const char* name, std::string_view about, size_t maxLength) {
    add(name, about,
        {{"maxLength", maxLength},
         {"pattern", R"(^(\s*\{|$))"},
         {"x-kubernetes-preserve-unknown-fields", true}},
        nullptr);
}

void Description::quantities(const char* name, std::string_view about, size_t maxProperties,
                             size_t maxLength) {
    Json either = Json::array({{{"type", "integer"}}, {{"type", "string"}}});
    add(name, about,
        mapOf({{"anyOf", std::move(either)},
               {"maxLength", maxLength},
               {"pattern", kQuantity},
               {"x-kubernetes-int-or-string", true}},
              maxProperties),
        nullptr);
}

void Description::object(const char* name, std::string_view about, const Description& inner,
                         Absent absent) {
    add(name, about, inner.schema(),
        absent == Absent::AllDefaults ? Json::object() : Json(nullptr));
}

void Description::list(const char* name, std::string_view about, const Description& item,
                       ListBounds bounds) {
    add(name, about, listOf(item.schema(), bounds), nullptr);
    if (bounds.key != nullptr) {
        properties_[name]["x-kubernetes-list-type"] = "map";
        properties_[name]["x-kubernetes-list-map-keys"] = Json::array({bounds.key});
    }
}

// "annotations[].name": the field of that path below this object.
Json* Description::fieldAt(std::string_view at) {
    Json* properties = &properties_;
    while (true) {
        size_t end = std::min(at.find('.'), at.size());
        std::string_view name = at.substr(0, end);
        const bool ofItem = name.ends_with("[]");
        name.remove_suffix(ofItem ? 2 : 0);
        auto found = properties->find(name);
        if (found == properties->end()) {
            return nullptr;
        }
        Json* field = ofItem ? &(*found)["items"] : &*found;
        if (end == at.size()) {
            return field;
        }
        properties = &(*field)["properties"];
        at.remove_prefix(end + 1);
    }
}

void Description::rule(const std::string& message, const Cel& cel) {
    Json rule{{"rule", cel.rule}, {"message", message}};
    if (!std::string_view(cel.messageExpression).empty()) {
        rule["messageExpression"] = cel.messageExpression;
    }
    if (std::string_view(cel.at).empty()) {
        rules_.push_back(std::move(rule));
    } else if (Json* field = fieldAt(cel.at)) {
        (*field)["x-kubernetes-validations"].push_back(std::move(rule));
    } else {
        problem_.add(path_, "the rule «" + message + "» is about `" + cel.at +
                                "`, which is described nowhere before it");
    }
}

void Description::different(const char* name) {
    properties_[name]["x-kubernetes-list-type"] = "set";
}

Json Description::schema() const {
    Json out{{"type", "object"}};
    if (required_.empty()) {
        out["minProperties"] = 0;
    } else {
        out["required"] = required_;
    }
    if (!rules_.empty()) {
        out["x-kubernetes-validations"] = rules_;
    }
    out["properties"] = properties_;
    return out;
}

}  // namespace api
