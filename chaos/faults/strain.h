// Detects strains (signs of overload) in an application's pods, and the tier that showed one first.
#pragma once

#include <string>
#include <vector>

#include "chaos/model/seen.h"

namespace chaos::faults {

// Adds the strains that began after `since`, and extends ongoing ones. Call it at every poll.
void noteStrains(const run::Seen& seen, base::WallTime since, std::vector<run::Strain>& strains);

struct FirstTier {
    std::string tier;  // run::kUnknownTier if the evidence does not single one out
    std::string evidence;
};

// Returns the first overloaded tier in the ramp step [from, to], which exceeded a bound.
FirstTier firstToGiveWay(const run::RampResult& ramp, base::WallTime from, base::WallTime to);

}  // namespace chaos::faults
