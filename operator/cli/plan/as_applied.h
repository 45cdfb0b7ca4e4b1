// Computes the spec that `kubectl apply` would leave on an existing object: fields dropped since
// the last applied manifest are removed, and fields set by others stay. An object that kubectl
// never applied is assumed to belong to a tool that replaces the whole spec. Set `byKubectl` to get
// the result of `kubectl apply` for such an object too.
#pragma once

#include "base/json.h"

namespace cli {

base::Json specAsApplied(const base::Json& live, const base::Json& manifest,
                         bool byKubectl = false);

}  // namespace cli
