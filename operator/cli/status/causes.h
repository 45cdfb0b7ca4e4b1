// The cause behind a condition of a ScalableApp. It comes from `status.rootCause` and
// `status.causes`. Messages are never parsed.
//
// Thread safety: pure functions.
#pragma once

#include <string>

#include "api/condition.h"
#include "plan/root_cause.h"

namespace cli {

// Why Ready is False. All fields are empty while it is True or missing.
plan::Told rootCauseOf(const base::Json& app);

// Why `condition`, which belongs to `tier`, is as it is.
plan::Told causeOfTier(const base::Json& app, const std::string& tier,
                       const api::Condition& condition);

}  // namespace cli
