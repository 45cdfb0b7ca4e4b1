// What `kubectl apply` makes of a manifest where the object is there already: fields that the last
// applied manifest had and this one has not go, and fields that others have set stay.
//
//   manifest.object["spec"] = cli::specAsApplied(live, manifest.object);
//
// Where nobody has applied it that way before, another tool is assumed to replace the whole spec,
// unless `byKubectl` is set.
// Thread safety: pure.
#pragma once

#include "base/json.h"

namespace cli {

base::Json specAsApplied(const base::Json& live, const base::Json& manifest,
                         bool byKubectl = false);

}  // namespace cli
