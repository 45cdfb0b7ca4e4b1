// Finds variables, commands, references and rate limits that are valid but cannot work as written.
//
//   for (const auto& one : plan::wiringMistakes(app)) { ... one.warning.message ... }
//
// They are warnings, because an image or a webhook may supply what the spec lacks. No message quotes
// a variable's value. Thread safety: a pure function.
#pragma once

#include <string>
#include <vector>

#include "plan/tier.h"

namespace plan {

struct WiringMistake {
    std::string tier;
    Warning warning;
};

std::vector<WiringMistake> wiringMistakes(const api::ScalableApp& app);

}  // namespace plan
