// Secrets that changed after a pod read them as variables. The operator sees that only with the
// chart's `watchSecrets`, but `status` can look with its user's permissions.
//
//   for (const auto& name : cli::secretsInEnvironment(pods)) { ... read it ... }
//   if (cli::hasChangedSinceStart(secret, pods)) { ... }
//
// Thread safety: from any thread. Blocking: changedSecrets makes a request for each Secret.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "base/json_fwd.h"
#include "kube/client.h"

namespace cli {

// Of web pods and workers. A mounted Secret is updated by the kubelet.
std::set<std::string> secretsInEnvironment(const std::vector<base::Json>& pods);

// False for the operator's own Secrets, which `rotate` changes once more after the rollout.
bool hasChangedSinceStart(const base::Json& secret, const std::vector<base::Json>& pods);

// Without those that the user may not read.
struct CheckedSecrets {
    std::vector<std::string> changed;
    std::vector<std::string> forbidden;
};
CheckedSecrets checkSecrets(kube::Client& client, const std::string& namespace_,
                            const std::vector<base::Json>& pods);

// What follows "not checked".
std::string uncheckedSecretsText(const std::vector<std::string>& forbidden);

std::string changedSecretWarning(const std::string& secret, const kube::ObjectKey& app);

}  // namespace cli
