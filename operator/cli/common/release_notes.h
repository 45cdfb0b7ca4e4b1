// What `deploy`, `plan` and `release rollback` say before they start a release.
// Thread safety: pure functions.
#pragma once

#include <string>
#include <vector>

#include "api/scalable_app.h"
#include "base/json_fwd.h"

namespace cli {

inline constexpr const char* kSchemaStays = "the database keeps its schema";

// For a release that `web.rollout: Recreate` applies to.
std::string noteOnInterruption(const api::ScalableApp& app);

// Of the ScalableApp as it is and as the rollback leaves it.
std::vector<std::string> notesOnRollback(const base::Json& present, const base::Json& restored);

}  // namespace cli
