// Builds the complete manifest with which a restored application replaces the original.
#pragma once

#include "api/scalable_app.h"
#include "base/json_fwd.h"
#include "base/result.h"

namespace cli {

// Returns the original application's manifest `object` with the name and the database of
// `restored`. References to generated Secrets and to Services then point to those of `restored`.
base::Result<base::Json> swapManifest(const base::Json& object, const api::ScalableApp& app,
                                      const base::Json& restored);

}  // namespace cli
