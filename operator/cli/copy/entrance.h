// Rewrites a copy's `loadBalancer`, `cdn` and `geo`, so that the copy gets none of the source's
// traffic and does not connect to the source's other region.
#pragma once

#include "cli/copy/draft.h"

namespace cli::copying {

base::Status separateEntrance(const api::ScalableApp& source, const Flags& flags, base::Json& spec,
                              Draft& out);

}  // namespace cli::copying
