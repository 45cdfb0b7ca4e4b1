// Computes the spec that `kubectl apply` would leave on an existing object: fields dropped since
// the last applied manifest are removed, and fields set by others stay. If the object was never
// applied with kubectl and `byKubectl` is false, another tool is assumed to replace the whole spec.
#pragma once

#include "base/json.h"

namespace cli {

base::Json specAsApplied(const base::Json& live, const base::Json& manifest,
                         bool byKubectl = false);

}  // namespace cli
