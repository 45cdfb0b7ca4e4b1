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
    // False if the user may not read a kind without which no object can be planned.
    bool isComplete = true;
};

// Returns the changes. `byKubectl` means that the manifest will be applied with `kubectl apply`.
kube::ApiResult<Comparison> compareWithCluster(kube::Client& client, kube::Client& dryRun,
                                               Manifest manifest, bool byKubectl);

}  // namespace cli
