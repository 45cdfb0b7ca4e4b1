// Aborts runs early. The chaos controller then reverts their faults and ends them as Aborted. Both
// functions block until the API server responds.
#pragma once

#include <stop_token>
#include <string>
#include <vector>

#include "kube/client.h"

namespace chaos {

struct AbortResult {
    std::vector<std::string> runs;      // "namespace/name"
    std::vector<std::string> problems;  // the runs that could not be aborted, and why
};

// Requests the abort of one run. `why` is recorded in the run.
kube::ApiResult<void> abortRun(kube::Client& client, const kube::ObjectKey& key,
                               const std::string& why, const std::stop_token& stop);
// Requests the abort of every unfinished run. An empty `namespace_` means all namespaces.
AbortResult abortRuns(kube::Client& client, const std::string& namespace_, const std::string& why,
                      const std::stop_token& stop);

}  // namespace chaos
