// Why a single pod does not serve, from its status and what its events say. root_cause.h makes one
// cause of those of all pods.
//
//   if (auto found = podCause(pod)) { causes[found->depth] = found->cause; }
//
// Thread safety: pure functions.
#pragma once

#include <optional>
#include <string>

#include "base/json.h"
#include "plan/failures.h"
#include "plan/root_cause.h"

namespace plan {

// `depth`: of several causes the smallest is told.
struct PodCause {
    Source depth;
    Cause cause;
};

// Nothing: it is ready.
std::optional<PodCause> podCause(const base::Json& pod);

// As the table tells it; `message` is Kubernetes'.
Cause causeOf(const Failure& failure, const std::string& message);

// Null: there is none.
const base::Json* eventOf(const base::Json& object, const char* reason);

}  // namespace plan
