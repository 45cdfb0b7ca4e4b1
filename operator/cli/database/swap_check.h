// Checks whether the manifest of `restore --swap` would be refused, while the original still
// serves.
#pragma once

#include <string>
#include <vector>

#include "base/json.h"
#include "base/result.h"
#include "cli/common/command.h"

namespace cli {

// Adapts `manifest` to the restored application, and fails if the API server refuses it in a dry
// run. Returns notes, which also say what could not be checked. With `keepsName`, the application
// of that name may still be the original, or an empty one.
base::Result<std::vector<std::string>> checkSwap(const Session& session, base::Json& manifest,
                                                 bool keepsName);

}  // namespace cli
