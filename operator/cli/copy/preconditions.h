// What the cluster has to be like before a copy is made, and how one that failed is removed again.
//
// Thread safety: the main thread. Blocking: requests to the API server.
#pragma once

#include <string>
#include <vector>

#include "cli/copy/draft.h"
#include "kube/client.h"

namespace cli::copying {

// The PVCs of the application; `tier` may be empty.
kube::ApiResult<std::vector<base::Json>> claimsOf(kube::Client& client, const kube::ObjectKey& app,
                                                  const std::string& tier);

// No application has the name, and none has left PVCs under it. What the caller may not read passes.
base::Status checkNameIsFree(kube::Client& client, const kube::ObjectKey& copy);

// Its Secrets and ConfigMaps exist, and --secret has other keys than the source's backups.
base::Status checkReferences(kube::Client& client, const api::ScalableApp& source,
                             const Flags& flags, const Draft& draft);

// Deletes the application, waits for its PVCs to go, and deletes the Secrets that were created for it.
base::Status removeCopy(kube::Client& client, const api::ScalableApp& copy);

}  // namespace cli::copying
