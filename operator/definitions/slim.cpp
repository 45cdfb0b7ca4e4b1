#include "definitions/slim.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <map>
#include <string>
#include <utility>

namespace definitions {
namespace {

using base::Json;

// Returns the fields of an object or of a list's items, or null for any other type.
Json* fieldsOf(Json& schema) {
    Json& object = schema.contains("items") ? schema["items"] : schema;
    return object.contains("properties") ? &object["properties"] : nullptr;
}

void dropDescriptions(Json& fields) {
    for (auto& field : fields) {
        field.erase("description");
        if (Json* inner = fieldsOf(field)) {
            dropDescriptions(*inner);
        }
    }
}

// Shortens a schema in which several fields have the same nested fields. Only the first keeps the
// nested descriptions, and the others say "Same fields as `PATH`". `firstPaths` maps the JSON text
// of each set of nested fields to that PATH.
void referToFirstUse(Json& fields, const std::string& prefix,
                     std::map<std::string, std::string>& firstPaths) {
    constexpr size_t kShortestWorthAReference = 400;
    for (auto& [name, field] : fields.items()) {
        Json* inner = fieldsOf(field);
        if (inner == nullptr) {
            continue;
        }
        const auto [first, isNew] = firstPaths.emplace(base::dumpJson(*inner), prefix + name);
        if (isNew || first->first.size() < kShortestWorthAReference) {
            referToFirstUse(*inner, prefix + name + ".", firstPaths);
            continue;
        }
        dropDescriptions(*inner);
        field["description"] =
            base::textAt(field, "/description") + " Same fields as `" + first->second + "`.";
    }
}

void forEachSchema(Json& schema, void (*change)(Json&)) {
    change(schema);
    for (const char* keyword : {"items", "additionalProperties"}) {
        if (schema.contains(keyword) && schema[keyword].is_object()) {
            forEachSchema(schema[keyword], change);
        }
    }
    if (schema.contains("properties")) {
        for (auto& field : schema["properties"]) {
            forEachSchema(field, change);
        }
    }
}

bool enumImpliesLengths(const Json& schema) {
    const auto& values = base::arrayAt(schema, "/enum");
    return !values.empty() && std::ranges::all_of(values, [&](const Json& value) {
        const size_t length = value.is_string() ? value.get<std::string>().size() : 0;
        return length >= schema.value("minLength", length) &&
               length <= schema.value("maxLength", length);
    });
}

bool boundsImplyInt32(const Json& schema) {
    return std::in_range<int32_t>(base::intAt(schema, "/minimum").value_or(INT64_MIN)) &&
           std::in_range<int32_t>(base::intAt(schema, "/maximum").value_or(INT64_MAX));
}

void dropKeywordsWithoutEffect(Json& schema) {
    for (const char* keyword : {"minLength", "minItems", "minProperties"}) {
        if (base::intAt(schema, std::string("/") + keyword) == 0) {
            schema.erase(keyword);
        }
    }
    if (base::textAt(schema, "/x-kubernetes-list-type") == "atomic") {
        schema.erase("x-kubernetes-list-type");
    }
    if (enumImpliesLengths(schema)) {
        schema.erase("minLength");
        schema.erase("maxLength");
    }
    if (base::textAt(schema, "/format") == "int32" && boundsImplyInt32(schema)) {
        schema.erase("format");
    }
}

// Returns the end of the sentence that starts at `begin`. A period before a lowercase word is taken
// for an abbreviation.
size_t endOfSentence(const std::string& text, size_t begin) {
    size_t period = text.find(". ", begin);
    while (period != std::string::npos &&
           std::islower(static_cast<unsigned char>(text[period + 2])) != 0) {
        period = text.find(". ", period + 1);
    }
    return period == std::string::npos ? text.size() : period + 1;
}

// Whether a sentence stays when a field's description is shortened. It stays if it gives a default,
// refers to another field, or warns about something that cannot be undone.
bool isEssential(const std::string& sentence) {
    constexpr std::array kPhrases{"Default",           "Same fields as", "Cannot be changed",
                                  "cannot be changed", " deletes ",      " can lose "};
    return std::ranges::any_of(kPhrases,
                               [&](const char* phrase) { return sentence.contains(phrase); });
}

void shortenDescription(Json& schema) {
    const std::string text = base::textAt(schema, "/description");
    std::string kept;
    for (size_t begin = 0; begin < text.size();) {
        const std::string sentence = text.substr(begin, endOfSentence(text, begin) - begin);
        if (begin == 0 || isEssential(sentence)) {
            kept += sentence;
        }
        begin += sentence.size();
    }
    if (!kept.empty()) {
        schema["description"] = kept;
    }
}

}  // namespace

Json slimmed(Json definition) {
    for (auto& version : definition["spec"]["versions"]) {
        Json& root = version["schema"]["openAPIV3Schema"];
        std::map<std::string, std::string> firstPaths;
        referToFirstUse(root["properties"], "", firstPaths);
        dropDescriptions(root["properties"]["status"]["properties"]);
        forEachSchema(root["properties"]["spec"], shortenDescription);
        forEachSchema(root, dropKeywordsWithoutEffect);
    }
    return definition;
}

size_t appliedSizeOf(const Json& definition) {
    // Go's JSON encoder writes <, > and & as six-byte escapes, so each adds five bytes.
    const std::string text = base::dumpJson(definition);
    const auto escaped =
        std::ranges::count_if(text, [](char c) { return c == '<' || c == '>' || c == '&'; });
    return text.size() + 5 * static_cast<size_t>(escaped);
}

}  // namespace definitions
