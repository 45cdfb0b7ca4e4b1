// Finds why a single pod does not serve, from its status and its events. root_cause.h combines the
// causes of all pods into one.
#pragma once

#include <optional>
#include <string>

#include "base/json.h"
#include "plan/failures.h"
#include "plan/root_cause.h"

namespace plan {

// The reason why one pod does not serve. Of several causes, the most fundamental one is reported,
// which has the smallest `depth`.
struct PodCause {
    Source depth;
    Cause cause;
};

// Returns why the pod does not serve, or nothing if it is ready.
std::optional<PodCause> podCause(const base::Json& pod);

Cause causeOf(const Failure& failure, const std::string& message);

// Returns the object's event with this reason, or null if there is none.
const base::Json* eventOf(const base::Json& object, const char* reason);

}  // namespace plan
