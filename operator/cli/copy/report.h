// What `copy` prints.
//
// The report is also its output for programs: name, namespace, ready, seconds, masked, expiresAt,
// leftOut, notes, error, `data` {backup, lastTransactionAt, sizeMiB}, `mask` {tables, warnings} and
// `migration` {image, succeeded, seconds, locks, gaps}. Thread safety: pure functions.
#pragma once

#include <string>

#include "cli/copy/draft.h"

namespace cli::copying {

// The comments above a printed manifest: what it lacks, and the next steps.
std::string commentsOn(const Draft& draft, const api::ScalableApp& source, const Flags& flags);

std::string reportText(const base::Json& report);

// Why the migration fails --max-lock-seconds; empty: it passes.
std::string lockProblem(const base::Json& report, double mostSeconds);

}  // namespace cli::copying
