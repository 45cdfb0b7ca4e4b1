// Asks runs to end before their time: the chaos process takes their fault back, and closes them as
// Aborted.
//
//   chaos::abortRun(client, {"shop", "drain-1"}, "release", stop);
//   auto asked = chaos::abortRuns(client, "", "release", stop);   // all that are not over
//
// Thread safety: that of the client. Blocking: until the API server has answered.
#pragma once

#include <stop_token>
#include <string>
#include <vector>

#include "kube/client.h"

namespace chaos {

struct Asked {
    std::vector<std::string> runs;      // "namespace/name"
    std::vector<std::string> problems;  // who could not be asked, and why
};

// `why` is for the record of the run.
kube::ApiResult<void> abortRun(kube::Client& client, const kube::ObjectKey& key,
                               const std::string& why, const std::stop_token& stop);
// `namespace_`: empty: all.
Asked abortRuns(kube::Client& client, const std::string& namespace_, const std::string& why,
                const std::stop_token& stop);

}  // namespace chaos
