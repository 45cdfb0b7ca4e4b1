// Signs of overload in an application's pods, and the tier that showed them first.
//
//   faults::noteStrains(seen, rampStart, ramp.strains);          // at every look
//   auto first = faults::firstToGiveWay(ramp, stepStart, stepEnd);
//
// Thread safety: pure functions.
#pragma once

#include <string>
#include <vector>

#include "chaos/model/seen.h"

namespace chaos::faults {

// Adds what began after `since`, and extends what goes on.
void noteStrains(const run::Seen& seen, base::WallTime since, std::vector<run::Strain>& strains);

struct FirstTier {
    std::string tier;  // run::kUnknownTier if the evidence does not single one out
    std::string evidence;
};

// `from` and `to`: the step that exceeded a bound.
FirstTier firstToGiveWay(const run::RampResult& ramp, base::WallTime from, base::WallTime to);

}  // namespace chaos::faults
