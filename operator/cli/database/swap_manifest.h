// The complete manifest with which a restored application takes the place of the original.
//
//   auto whole = cli::swapManifest(object, app, *cli::restoreManifest(object, app, flags));
//
// Thread safety: a pure function.
#pragma once

#include "api/scalable_app.h"
#include "base/json_fwd.h"
#include "base/result.h"

namespace cli {

// `object` with the name and the database of `restored`. Its references to generated Secrets and to
// Services lead to those of the new application.
base::Result<base::Json> swapManifest(const base::Json& object, const api::ScalableApp& app,
                                      const base::Json& restored);

}  // namespace cli
