// Evaluates the LabelSelector of a Kubernetes object, which the API server has already validated.
#pragma once

#include "base/json_fwd.h"

namespace base {

// As in Kubernetes, the empty selector matches everything, and null matches nothing.
bool matchesSelector(const Json& selector, const Json& labels);

}  // namespace base
