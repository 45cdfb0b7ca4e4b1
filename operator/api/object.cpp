#include "api/object.h"

#include "base/json.h"

namespace api {

Controller controllerOf(const base::Json& object) {
    for (const auto& owner : base::arrayAt(object, "/metadata/ownerReferences")) {
        if (base::boolAt(owner, "/controller") == true) {
            return {.kind = base::viewAt(owner, "/kind"),
                    .name = base::viewAt(owner, "/name"),
                    .uid = base::viewAt(owner, "/uid")};
        }
    }
    return {};
}

bool isControlledBy(const base::Json& object, const base::Json& owner) {
    const auto uid = controllerOf(object).uid;
    return !uid.empty() && uid == base::viewAt(owner, "/metadata/uid");
}

bool isDeleting(const base::Json& object) {
    return base::at(object, "/metadata/deletionTimestamp") != nullptr;
}

const base::Json* conditionOf(const base::Json& object, std::string_view type) {
    for (const auto& condition : base::arrayAt(object, "/status/conditions")) {
        if (base::viewAt(condition, "/type") == type) {
            return &condition;
        }
    }
    return nullptr;
}

bool hasCondition(const base::Json& object, std::string_view type) {
    const auto* condition = conditionOf(object, type);
    return condition != nullptr && base::viewAt(*condition, "/status") == "True";
}

}  // namespace api
