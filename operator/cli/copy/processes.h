// Edits the spec of an application's copy, so that its pods get none of the source's credentials,
// volumes and identities. References to the source's servers and operator-made Secrets are changed
// to the copy's. Other Secrets need `--with secrets`, and must not unlock the source's data.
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
