#include "cli/plan/empty_fields.h"

#include "plan/plan.h"

namespace cli {
namespace {

using base::Json;

// The maximum number of null fields to check. Each check plans the whole application again.
constexpr size_t kMostEmptyFields = 64;

struct EmptyField {
    Json::json_pointer pointer;
    std::string path;
};

void findEmptyFields(const Json& value, const EmptyField& at, std::vector<EmptyField>& out) {
    if (value.is_null() && out.size() < kMostEmptyFields) {
        out.push_back(at);
    } else if (value.is_array()) {
        for (size_t i = 0; i < value.size(); ++i) {
            findEmptyFields(value[i], {at.pointer / i, at.path + "[" + std::to_string(i) + "]"},
                            out);
        }
    } else if (value.is_object()) {
        for (const auto& item : value.items()) {
            // A `podTemplatePatch` is skipped, because null removes a field there.
            if (item.key() != "podTemplatePatch") {
                const auto path = at.path + (at.path.empty() ? "" : ".") + item.key();
                findEmptyFields(item.value(), {at.pointer / item.key(), path}, out);
            }
        }
    }
}

std::vector<Json> plannedObjectsOf(const Json& object) {
    std::vector<Json> out;
    if (const auto app = api::parseScalableApp(object)) {
        for (auto& intent : plan::objectsOf(*app).intents) {
            out.push_back(std::move(intent.object));
        }
    }
    return out;
}

}  // namespace

std::vector<std::string> emptyFieldWarnings(const Manifest& manifest) {
    std::vector<EmptyField> fields;
    findEmptyFields(manifest.object.at("spec"), {Json::json_pointer("/spec"), ""}, fields);
    std::vector<std::string> out;
    const auto planned = fields.empty() ? std::vector<Json>() : plannedObjectsOf(manifest.object);
    for (const auto& field : fields) {
        auto filled = manifest.object;
        filled[field.pointer] = Json::object();
        const auto objects = plannedObjectsOf(filled);
        if (!objects.empty() && objects != planned) {
            out.push_back("`" + field.path + "` has no value, which leaves it off: write `" +
                          field.pointer.back() + ": {}` to turn it on, or remove the line");
        }
    }
    return out;
}

}  // namespace cli
