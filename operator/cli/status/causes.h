// Reads the cause behind a condition from `status.rootCause` and `status.causes`. Messages are
// never parsed.
#pragma once

#include <string>

#include "api/status/app.h"

namespace cli {

bool isTrue(const api::AppStatus& status, const std::string& type);

// Returns why Ready is False. All fields are empty while Ready is True or missing.
api::CauseStatus rootCauseOf(const api::AppStatus& status);

// Returns the cause behind a tier's `condition`, or else the condition's own reason and message.
api::CauseStatus causeOfTier(const api::AppStatus& status, const std::string& tier,
                             const api::Condition& condition);

}  // namespace cli
