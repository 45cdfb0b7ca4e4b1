// Keeps the source's credentials, volumes and identities away from the pods of a copy.
//
// References to the source's generated Secrets and to its servers become those of the copy. The
// user's Secrets are left out unless they are asked for, and those with keys to the source's data
// always. Thread safety: pure functions.
#pragma once

#include <functional>

#include "cli/copy/draft.h"

namespace cli::copying {

base::Status separateProcesses(const api::ScalableApp& source, const Flags& flags, base::Json& spec,
                               Draft& out);

// From the list in this field, which goes too if nothing is left. `goes` may change the others.
void removeItems(base::Json& owner, const char* field,
                 const std::function<bool(base::Json&)>& goes);

}  // namespace cli::copying
