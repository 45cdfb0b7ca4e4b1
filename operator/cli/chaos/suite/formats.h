// Renders the scorecard of a chaos suite.
#pragma once

#include <string>

#include "cli/chaos/suite/scorecard.h"

namespace cli::suite {

// Returns the scorecard in `format`, which is text, json, yaml, html or junit.
std::string scorecardAs(const Scorecard& card, const std::string& format);

}  // namespace cli::suite
