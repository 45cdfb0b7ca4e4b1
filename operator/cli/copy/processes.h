// Keeps the source's credentials, volumes and identities away from the pods of a copy. References to
// the source's generated Secrets and servers are redirected to the copy's. The user's Secrets are left
// out unless they are requested, and Secrets with keys to the source's data are always left out.
#pragma once

#include <functional>

#include "cli/copy/draft.h"

namespace cli::copying {

base::Status separateProcesses(const api::ScalableApp& source, const Flags& flags, base::Json& spec,
                               Draft& out);

// Removes the items for which `shouldRemove` returns true from the list in `field`, and the field
// itself if no item is left. `shouldRemove` may change the items that stay.
void removeItems(base::Json& owner, const char* field,
                 const std::function<bool(base::Json&)>& shouldRemove);

}  // namespace cli::copying
