// Looks up an application's children, the objects that carry its label. The returned pointers refer
// into `observed`.
#pragma once

#include <string>
#include <vector>

#include "base/json.h"
#include "plan/types.h"

namespace plan {

std::string tierOf(const base::Json& child);

std::vector<const base::Json*> childrenOf(const Observed& observed, const std::string& tier);

// Returns the child with this kind and name, or null if it is missing or being deleted.
const base::Json* findChild(const Observed& observed, const std::string& kind,
                            const std::string& name);

}  // namespace plan
