// What a reader has to know before trusting the counts of a run's requests. Thread safety: pure.
#pragma once

#include <string>

#include "base/json_fwd.h"

namespace chaos::report {

// `warning`, followed by those about unchecked redirects and shared sessions.
std::string withJourneyWarnings(std::string warning, const base::Json& run);

}  // namespace chaos::report
