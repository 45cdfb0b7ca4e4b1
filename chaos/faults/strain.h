// Detects strains (signs of overload) in an application's pods, and the tier that showed one first.
#pragma once

#include <string>
#include <vector>

#include "chaos/model/seen.h"

namespace chaos::faults {

// Adds signs of overload that began after `since`, and extends ongoing ones. Call it at every poll.
void noteStrains(const run::Seen& seen, base::WallTime since, std::vector<run::Strain>& strains);

struct FirstTier {
    std::string tier;  // the tier overloaded first; run::kUnknownTier if that is unclear
    std::string evidence;
};

// Returns the tier that was overloaded first in the failed step of a load ramp. That step lasted
// from `from` to `to`.
FirstTier firstToGiveWay(const run::RampResult& ramp, base::WallTime from, base::WallTime to);

}  // namespace chaos::faults
