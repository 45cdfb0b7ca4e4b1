// Predicts what Helm, Flux or Argo CD will do to a manual change of the spec, and what to commit.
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

// Returns "Argo CD" or "Flux" if that tool manages the object and so undoes changes. Otherwise
// empty.
std::string gitOpsToolIn(const base::Json& managedFields);

// Returns a note for each deployment tool in `managedFields`, or none if the spec is unchanged.
// `before` and `after` are whole resources. No note has the value of a variable, command or page.
std::vector<std::string> notesForDeployers(const base::Json& managedFields,
                                           const base::Json& before, const base::Json& after);

}  // namespace cli
