// Explains what Helm, Flux or Argo CD will do to a manual spec change, and what to commit to Git.
#pragma once

#include <string>
#include <vector>

#include "base/json.h"
#include "kube/client.h"
#include "reconcile/resources.h"

namespace cli {

// Reads an object's `managedFields`. Returns an empty array if the object cannot be read.
base::Json readManagedFields(kube::Client& client, const kube::ObjectKey& key,
                             const kube::ResourceType& type = reconcile::scalableApps());

// Returns "Argo CD" or "Flux" if that tool manages the object, and otherwise an empty string.
std::string gitOpsToolIn(const base::Json& managedFields);

// Returns a note for each deployment tool in `managedFields`, or none if the spec is unchanged.
// `before` and `after` are whole ScalableApps. The notes quote no value that could be secret.
std::vector<std::string> notesForDeployers(const base::Json& managedFields,
                                           const base::Json& before, const base::Json& after);

}  // namespace cli
