// Decides which settings come from the serving release during a hold, and which from the present spec.
// `recorded` is the spec as it was before the hold.
#pragma once

#include "api/scalable_app.h"

namespace plan {

// Returns the spec with the recorded programs, and with the data tiers that either release needs.
api::ScalableApp withServingRelease(api::ScalableApp spec, const api::ScalableApp& recorded);

// Returns the spec with the data tiers that either release needs, but with its own programs.
api::ScalableApp withDataTiersOf(api::ScalableApp spec, const api::ScalableApp& recorded);

// Drops the tiers that the candidate adds, because a new binding would restart the serving pods.
api::ScalableApp withBoundTiersOnly(api::ScalableApp planned, const api::ScalableApp& recorded);

// Returns `recorded` with the spec's database. If a later candidate drops the database, it must stay as
// it is now, and not return to its state before a cutover, an upgrade or a move of shards.
api::ScalableApp withPresentDatabase(const api::ScalableApp& recorded,
                                     const api::ScalableApp& spec);

}  // namespace plan
