// Reads the cause behind a condition from `status.rootCause` and `status.causes`. Messages are
// never parsed.
#pragma once

#include <string>

#include "api/condition.h"
#include "plan/root_cause.h"

namespace cli {

// Returns why Ready is False. All fields are empty while Ready is True or missing.
plan::Told rootCauseOf(const base::Json& app);

// Returns the cause behind a tier's `condition`, or else the condition's own reason and message.
plan::Told causeOfTier(const base::Json& app, const std::string& tier,
                       const api::Condition& condition);

}  // namespace cli
