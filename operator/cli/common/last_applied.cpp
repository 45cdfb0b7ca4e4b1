#include "cli/common/last_applied.h"

namespace cli {
namespace {

using base::Json;

// Copies the fields that differ between `before` and `after` into the last applied manifest `last`.
// Unchanged fields are not copied, because some, such as `replicas`, belong to another controller.
void addChangesTo(Json& last, const Json& before, const Json& after) {
    for (const auto& field : after.items()) {
        const auto was = before.value(field.key(), Json());
        if (base::sameJson(was, field.value())) {
            continue;
        }
        auto& noted = last[field.key()];
        if (was.is_object() && field.value().is_object()) {
            noted = noted.is_object() ? noted : Json::object();
            addChangesTo(noted, was, field.value());
        } else {
            noted = field.value();
        }
    }
}

}  // namespace

Json withLastApplied(kube::Client& client, const kube::ResourceType& type,
                     const kube::ObjectKey& key, Json object) {
    const auto whole = base::parseJson(client.getRaw(type.path(key), {}).value_or(""));
    if (const auto* text = whole ? base::at(*whole, kLastAppliedPointer) : nullptr) {
        object[Json::json_pointer(kLastAppliedPointer)] = *text;
    }
    return object;
}

Json lastAppliedOf(const Json& object) {
    auto out = base::parseJson(base::textAt(object, kLastAppliedPointer)).value_or(Json());
    return out.is_object() ? out : Json::object();
}

Json patchOfLastApplied(const Json& object, const Json& edited) {
    auto last = lastAppliedOf(object);
    if (!last.value("spec", Json()).is_object()) {
        return Json::array();
    }
    addChangesTo(last["spec"], object.at("spec"), edited.at("spec"));
    return Json::array(
        {{{"op", "add"}, {"path", kLastAppliedPointer}, {"value", base::dumpJson(last)}}});
}

}  // namespace cli
