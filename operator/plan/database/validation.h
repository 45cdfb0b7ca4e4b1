// Mistakes in `spec.database` that the definition accepts. They are refused before a member sees them.
//
//   intents.problem = plan::specProblem(*app.database);
//
// Thread safety: a pure function.
#pragma once

#include <optional>

#include "api/database.h"
#include "plan/root_cause.h"

namespace plan {

std::optional<Cause> specProblem(const api::Database& database);

}  // namespace plan
