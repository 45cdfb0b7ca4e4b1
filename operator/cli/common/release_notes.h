// The notes that `deploy`, `plan` and `release rollback` print before they start a release.
#pragma once

#include <string>
#include <vector>

#include "api/scalable_app.h"
#include "base/json_fwd.h"

namespace cli {

inline constexpr const char* kSchemaStays = "the database keeps its schema";

// Returns the downtime warning for a release that uses `web.rollout: Recreate`.
std::string noteOnInterruption(const api::ScalableApp& app);

// Returns the warnings for a rollback, given the ScalableApp before and after it.
std::vector<std::string> notesOnRollback(const base::Json& present, const base::Json& restored);

}  // namespace cli
