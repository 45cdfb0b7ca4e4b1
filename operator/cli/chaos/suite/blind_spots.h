// Lists the weaknesses that a suite could not test for, so that they are not mistaken for a pass.
#pragma once

#include <vector>

#include "cli/chaos/suite/derive.h"
#include "cli/chaos/suite/scorecard.h"

namespace cli::suite {

// Returns the weaknesses that this application could have, but that the suite did not test. A
// weakness that a run has found anyway is left out.
std::vector<BlindSpot> blindSpotsOf(const Subject& subject, const Load& load,
                                    const std::vector<Row>& rows);

}  // namespace cli::suite
