// Gives a manifest of `restore` what only the cluster knows: the sizes that volumes have grown to,
// and what the user has changed in the restored application.
//
//   auto notes = cli::fitVolumes(original, claims, manifest);
//
// Thread safety: pure functions.
#pragma once

#include <string>
#include <vector>

#include "api/scalable_app.h"
#include "base/json.h"

namespace cli {

// Raises each size in `manifest` to that of the largest such PVC of `app`, and the database's to
// what its last backup needs. Returns a sentence for each change.
std::vector<std::string> fitVolumes(const api::ScalableApp& app,
                                    const std::vector<base::Json>& claims, base::Json& manifest);

// The API server refuses smaller volumes, and the operator another moment than it has restored.
// `restored`: the application that the manifest of --swap is applied to.
std::vector<std::string> keepRestoredData(const base::Json& restored, base::Json& manifest);

}  // namespace cli
