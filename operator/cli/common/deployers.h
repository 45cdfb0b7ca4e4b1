// Tells what the next deployment by Helm, Flux or Argo CD needs after a verb has edited the spec.
//
//   for (const auto& note : cli::notesForDeployers(managedFields, before, after)) { ... }
//
// Thread safety: pure functions.
#pragma once

#include <string>
#include <vector>

#include "base/json.h"

namespace cli {

// One sentence for each such tool in `managedFields`, or none if the spec is unchanged. `before` and
// `after` are whole resources. The notes name fields, and never values.
std::vector<std::string> notesForDeployers(const base::Json& managedFields,
                                           const base::Json& before, const base::Json& after);

}  // namespace cli
