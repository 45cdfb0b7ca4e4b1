// Checks the cluster before a copy is created, and removes a copy that has failed. Calls block on
// requests to the API server.
#pragma once

#include <string>
#include <vector>

#include "cli/copy/draft.h"
#include "kube/client.h"

namespace cli::copying {

// Returns the PVCs of the application. `tier` may be empty.
kube::ApiResult<std::vector<base::Json>> claimsOf(kube::Client& client, const kube::ObjectKey& app,
                                                  const std::string& tier);

// Checks that no application has the name or has left PVCs under it. Objects that the caller may not
// read are ignored.
base::Status checkNameIsFree(kube::Client& client, const kube::ObjectKey& copy);

// Checks that the copy's Secrets and ConfigMaps exist, and that --secret has other keys than the
// source's backups.
base::Status checkReferences(kube::Client& client, const api::ScalableApp& source,
                             const Flags& flags, const Draft& draft);

// Deletes the application, waits until its PVCs are gone, and deletes the Secrets that were created for
// it.
base::Status removeCopy(kube::Client& client, const api::ScalableApp& copy);

}  // namespace cli::copying
