// Keeps the source's visitors and its other region away from a copy: `loadBalancer`, `cdn` and `geo`.
#pragma once

#include "cli/copy/draft.h"

namespace cli::copying {

base::Status separateEntrance(const api::ScalableApp& source, const Flags& flags, base::Json& spec,
                              Draft& out);

}  // namespace cli::copying
