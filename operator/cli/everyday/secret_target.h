// The Secret that `secret set` and `secret unset` change, and whether they may.
// Blocking: a few requests, none of which writes.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "base/json.h"
#include "cli/common/lookup.h"

namespace cli {

struct SecretTarget {
    kube::ObjectKey key;
    std::optional<base::Json> data;  // empty: the Secret does not exist yet
    // The pod templates that read it, by process, including those of a release that serves while
    // the spec's is held.
    std::map<std::string, base::Json> readers;
    // About other workloads that may read the Secret, and are not restarted.
    std::vector<std::string> warnings;
    std::string writer = {};  // the controller or the tool that sets its content; empty: none
};

// `app.json` is null if the application does not exist yet. `named` is the value of --secret.
// Error: why that Secret may not be changed, or which ones there are.
base::Result<SecretTarget> findSecretTarget(const NamedApp& app, const std::string& named);

}  // namespace cli
