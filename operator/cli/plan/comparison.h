// Compares a manifest with the cluster, for `plan --diff` and the preview of `deploy`.
#pragma once

#include <string>
#include <vector>

#include "cli/common/manifest.h"
#include "cli/plan/changes.h"
#include "kube/client.h"

namespace cli {

struct Comparison {
    std::vector<Change> changes;
    std::vector<std::string> notes = {};
    // False if only the spec was compared, because the user lacks permission to read child objects.
    bool isComplete = true;
};

// Returns what applying `manifest` would change. Set `byKubectl` to predict `kubectl apply`, which
// keeps the fields that were set by other means.
kube::ApiResult<Comparison> compareWithCluster(kube::Client& client, kube::Client& dryRun,
                                               Manifest manifest, bool byKubectl);

}  // namespace cli
