// The output of `copy`. The report is a JSON object, which `-o json` prints as it is. Its fields
// are name, namespace, ready, seconds, masked, expiresAt, leftOut, notes, error, `data` {backup,
// lastTransactionAt, sizeMiB}, `mask` {tables, warnings} and `migration` {image, succeeded,
// seconds, locks, gaps}.
#pragma once

#include <string>

#include "cli/copy/draft.h"

namespace cli::copying {

// Returns the comments above a printed manifest: what the copy lacks, and the next steps.
std::string commentsOn(const Draft& draft, const api::ScalableApp& source, const Flags& flags);

std::string reportText(const base::Json& report);

// Returns why the migration fails --max-lock-seconds, or an empty string if it passes.
std::string lockProblem(const base::Json& report, double mostSeconds);

}  // namespace cli::copying
