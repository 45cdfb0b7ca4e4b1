// Finds Secrets that changed after a pod read them as variables. The operator sees that only with
// the chart's `watchSecrets`, but `status` can check with the user's permissions.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "base/json_fwd.h"
#include "kube/client.h"

namespace cli {

// Returns the Secrets that web pods and workers read as variables. The kubelet updates mounted
// ones.
std::set<std::string> secretsInEnvironment(const std::vector<base::Json>& pods);

// Whether the Secret changed after a pod that reads it started. Returns false for the operator's
// own Secrets, which `rotate` changes once more after the rollout.
bool hasChangedSinceStart(const base::Json& secret, const std::vector<base::Json>& pods);

// The names of the Secrets that have changed, and of those that the user may not read.
struct CheckedSecrets {
    std::vector<std::string> changed;
    std::vector<std::string> forbidden;
};
CheckedSecrets checkSecrets(kube::Client& client, const std::string& namespace_,
                            const std::vector<base::Json>& pods);

// Returns the text that follows "not checked" in a message about unreadable Secrets.
std::string uncheckedSecretsText(const std::vector<std::string>& forbidden);

std::string changedSecretWarning(const std::string& secret, const kube::ObjectKey& app);

}  // namespace cli
