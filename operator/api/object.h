// Reads the controlling owner, the deletion state and the conditions of any Kubernetes object. The
// returned pointers and string views refer to that object.
#pragma once

#include <string_view>

#include "base/json_fwd.h"

namespace api {

// All fields are empty if the object has no controller.
struct Controller {
    std::string_view kind;
    std::string_view name;
    std::string_view uid;
};

// Returns the owner that is marked `controller`. It need not be the first, as other tools add
// owners.
Controller controllerOf(const base::Json& object);
bool isControlledBy(const base::Json& object, const base::Json& owner);

bool isDeleting(const base::Json& object);

// Returns null if the status has no condition of that type.
const base::Json* conditionOf(const base::Json& object, std::string_view type);
bool hasCondition(const base::Json& object, std::string_view type);

}  // namespace api
