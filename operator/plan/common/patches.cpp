#include "plan/common/patches.h"

#include <utility>

namespace plan {

using base::Json;

Json uidTest(const std::string& path, const Json& object) {
    return {{"op", "test"}, {"path", path}, {"value", base::textAt(object, "/metadata/uid")}};
}

Patch patchOf(const Json& object, const std::vector<Json>& operations) {
    Json all = Json::array({uidTest("/metadata/uid", object)});
    for (const auto& operation : operations) {
        all.push_back(operation);
    }
    return {.apiVersion = base::textAt(object, "/apiVersion"),
            .kind = base::textAt(object, "/kind"),
            .namespace_ = base::textAt(object, "/metadata/namespace"),
            .name = base::textAt(object, "/metadata/name"),
            .subresource = "",
            .operations = std::move(all)};
}

Json podAnnotationOperation(const Json& deployment, const std::string& key,
                            const std::string& value) {
    const std::string annotations = "/spec/template/metadata/annotations";
    if (base::at(deployment, annotations) == nullptr) {
        return {{"op", "add"}, {"path", annotations}, {"value", {{key, value}}}};
    }
    const auto path = Json::json_pointer(annotations) / key;
    return {{"op", "add"}, {"path", path.to_string()}, {"value", value}};
}

}  // namespace plan
