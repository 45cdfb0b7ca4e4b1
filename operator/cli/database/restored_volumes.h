// Updates a `restore` manifest with facts that only the cluster has: the sizes that volumes have
// grown to, and the user's changes to the restored application.
#pragma once

#include <string>
#include <vector>

#include "api/scalable_app.h"
#include "base/json.h"

namespace cli {

// Raises each volume size in `manifest` to that of the largest matching PVC of `app`, and the
// database's size to what its last backup needs. Returns a sentence for each change.
std::vector<std::string> fitVolumes(const api::ScalableApp& app,
                                    const std::vector<base::Json>& claims, base::Json& manifest);

// `restore --swap` prints a manifest that the user applies over the live application `restored`.
// This copies `spec.database` and `spec.bucket.storage` from `restored` into that manifest, because
// smaller volumes or another restore time could be refused. Returns notes for the user.
std::vector<std::string> keepRestoredData(const base::Json& restored, base::Json& manifest);

}  // namespace cli
