// The notes that `deploy`, `plan` and `release rollback` print before they start a release.
#pragma once

#include <string>

#include "api/scalable_app.h"

namespace cli {

// Returns the downtime warning for a release that uses `web.rollout: Recreate`.
std::string noteOnInterruption(const api::ScalableApp& app);

}  // namespace cli
