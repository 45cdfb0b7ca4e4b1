// Which settings come from the serving release during a hold, and which from the present spec.
//
//   auto planned = plan::withServingRelease(spec, recorded);
//   auto bound = plan::withBoundTiersOnly(planned, recorded);
//
// `recorded` is the spec as it was before the hold. Thread safety: pure functions.
#pragma once

#include "api/scalable_app.h"

namespace plan {

// The spec with the recorded programs, and with the data tiers that either release needs.
api::ScalableApp withServingRelease(api::ScalableApp spec, const api::ScalableApp& recorded);

// The spec with only those data tiers added.
api::ScalableApp withDataTiersOf(api::ScalableApp spec, const api::ScalableApp& recorded);

// Without what the candidate adds, because a new binding would restart the serving pods.
api::ScalableApp withBoundTiersOnly(api::ScalableApp planned, const api::ScalableApp& recorded);

// A later candidate may drop the database. It must then stay as it is now, and not return to its
// state before a cutover, an upgrade or a move of shards.
api::ScalableApp withPresentDatabase(const api::ScalableApp& recorded,
                                     const api::ScalableApp& spec);

}  // namespace plan
