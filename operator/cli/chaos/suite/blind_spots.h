// The weaknesses that a suite could not look for, so that nobody takes its silence for a pass.
//
//   card.blindSpots = suite::blindSpotsOf(subject, load, card.rows);
//
// Thread safety: a pure function.
#pragma once

#include <vector>

#include "cli/chaos/suite/derive.h"
#include "cli/chaos/suite/scorecard.h"

namespace cli::suite {

// Leaves out what this application cannot have, and what one of the runs has found.
std::vector<BlindSpot> blindSpotsOf(const Subject& subject, const Load& load,
                                    const std::vector<Row>& rows);

}  // namespace cli::suite
