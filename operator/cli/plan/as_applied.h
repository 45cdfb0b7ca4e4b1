// What `kubectl apply` makes of a manifest where the object is there already: fields that the last
// applied manifest had and this one has not go, and fields that others have set stay.
//
//   manifest.object["spec"] = cli::specAsApplied(live, manifest.object);
//
// Where nobody has applied it that way before, the manifest's own spec.
// Thread safety: pure.
#pragma once

#include "base/json.h"

namespace cli {

base::Json specAsApplied(const base::Json& live, const base::Json& manifest);

}  // namespace cli
