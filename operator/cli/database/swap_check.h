// Finds what would refuse the manifest of `restore --swap`, while the original still serves.
//
//   auto notes = cli::checkSwap(session, manifest, keepsName);
//
// Thread safety: the main thread. Blocking: a few requests.
#pragma once

#include <string>
#include <vector>

#include "base/json.h"
#include "base/result.h"
#include "cli/common/command.h"

namespace cli {

// Fits `manifest` to the restored application, and tries it as a dry run. Returns notes, which also
// say what could not be checked. Error: the API server refuses it.
// `keepsName`: the application of that name may also be the original, or an empty one.
base::Result<std::vector<std::string>> checkSwap(const Session& session, base::Json& manifest,
                                                 bool keepsName);

}  // namespace cli
