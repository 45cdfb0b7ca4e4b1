// Finds the ConfigMaps through which a restored application would reach the original's servers.
#pragma once

#include <string>
#include <vector>

#include "api/scalable_app.h"
#include "base/json_fwd.h"
#include "base/result.h"
#include "kube/client.h"

namespace cli {

// Fails with a list of the original's addresses that the ConfigMaps still contain, or returns
// notes. The original still uses its ConfigMaps, so the user corrects copies whose prefix is the
// new name, and `manifest` is changed to refer to those copies. `client` is null if there is no
// cluster.
base::Result<std::vector<std::string>> checkConfigMaps(kube::Client* client,
                                                       const api::ScalableApp& original,
                                                       base::Json& manifest);

}  // namespace cli
