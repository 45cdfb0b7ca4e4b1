#include "definitions/definition.h"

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

}  // namespace

Json definitionOf(Json part, const Json& described) {
    Json schema = described;
    sayDefaults(schema, false);
    for (auto& version : part["spec"]["versions"]) {
        version["schema"]["openAPIV3Schema"].merge_patch(schema);
    }
    return part;
}

}  // namespace definitions
