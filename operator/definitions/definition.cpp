#include "definitions/definition.h"

#include <map>

namespace definitions {
namespace {

using base::Json;

std::string shown(const Json& value) {
    return value.is_string() ? "`" + value.get<std::string>() + "`" : base::dumpJson(value);
}

// A default within a list would be a difference to every manifest, and that of an image would be
// stored and outlive the operator that has chosen it: the operator alone knows them, and people are
// told.
void sayDefaults(Json& schema, bool unsaid) {
    auto byDefault = schema.find("default");
    if (unsaid && byDefault != schema.end()) {
        if (!byDefault->is_structured()) {
            schema["description"] =
                base::textAt(schema, "/description") + " Default: " + shown(*byDefault) + ".";
        }
        schema.erase("default");
    }
    if (auto items = schema.find("items"); items != schema.end()) {
        sayDefaults(*items, true);
    }
    if (auto properties = schema.find("properties"); properties != schema.end()) {
        for (auto& [name, field] : properties->items()) {
            sayDefaults(field, unsaid || name == "image");
        }
    }
}

// The fields of an object or of a list's items; null for any other type.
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

// `firstPaths` is keyed by the fields as JSON text.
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

}  // namespace

Json definitionOf(Json part, const Json& described) {
    Json schema = described;
    sayDefaults(schema, false);
    for (auto& version : part["spec"]["versions"]) {
        version["schema"]["openAPIV3Schema"].merge_patch(schema);
    }
    return part;
}

Json withoutRepeatedDescriptions(Json definition) {
    for (auto& version : definition["spec"]["versions"]) {
        std::map<std::string, std::string> firstPaths;
        referToFirstUse(version["schema"]["openAPIV3Schema"]["properties"], "", firstPaths);
    }
    return definition;
}

}  // namespace definitions
