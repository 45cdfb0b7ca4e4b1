// Tells beforehand what Helm, Flux or Argo CD will do to a change of the spec, and what to commit.
//
//   for (const auto& note : cli::notesForDeployers(managedFields, before, after)) { ... }
//
// Thread safety: pure functions, but readManagedFields, which blocks for one request.
#pragma once

#include <string>
#include <vector>

#include "base/json.h"
#include "kube/client.h"
#include "reconcile/resources.h"

namespace cli {

// Empty if the object cannot be read.
base::Json readManagedFields(kube::Client& client, const kube::ObjectKey& key,
                             const kube::ResourceType& type = reconcile::scalableApps());

// "Argo CD" or "Flux", which undo a change by themselves, or empty.
std::string gitOpsToolIn(const base::Json& managedFields);

// One sentence for each such tool in `managedFields`, or none if the spec is unchanged. `before` and
// `after` are whole resources. The notes have no value of a variable, a command or a page.
std::vector<std::string> notesForDeployers(const base::Json& managedFields,
                                           const base::Json& before, const base::Json& after);

}  // namespace cli
