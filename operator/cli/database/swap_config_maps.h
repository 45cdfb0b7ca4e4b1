// Finds the ConfigMaps through which the swapped application would reach the original's servers.
//
//   auto notes = cli::checkConfigMaps(client, app, manifest);
//
// Thread safety: the main thread. Blocking: up to two requests for each ConfigMap.
#pragma once

#include <string>
#include <vector>

#include "api/scalable_app.h"
#include "base/json_fwd.h"
#include "base/result.h"
#include "kube/client.h"

namespace cli {

// The original still uses its ConfigMaps, so the user corrects a copy that has the new application's
// name as its prefix, and `manifest` then refers to that copy. `client`: null if there is no cluster.
// Returns notes, which also say what could not be read. Error: lists each address that is left.
base::Result<std::vector<std::string>> checkConfigMaps(kube::Client* client,
                                                       const api::ScalableApp& original,
                                                       base::Json& manifest);

}  // namespace cli
