// Lists the weaknesses that a suite could not test for, so that they are not mistaken for a pass.
#pragma once

#include <vector>

#include "cli/chaos/suite/derive.h"
#include "cli/chaos/suite/scorecard.h"

namespace cli::suite {

// Returns the untested weaknesses, except those that this application cannot have or a run has
// found.
std::vector<BlindSpot> blindSpotsOf(const Subject& subject, const Load& load,
                                    const std::vector<Row>& rows);

}  // namespace cli::suite
