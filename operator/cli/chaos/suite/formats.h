// A scorecard for people and for programs.
//
//   std::cout << suite::scorecardAs(card, "junit");
//
// Thread safety: pure functions.
#pragma once

#include <string>

#include "cli/chaos/suite/scorecard.h"

namespace cli::suite {

// `format`: text, json, yaml, html or junit.
std::string scorecardAs(const Scorecard& card, const std::string& format);

}  // namespace cli::suite
