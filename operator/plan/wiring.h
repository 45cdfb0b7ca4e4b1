// Finds settings in the spec that are valid but cannot work as written, in variables, commands,
// references and rate limits. The findings are only warnings, because an image or an admission
// webhook may supply what the spec lacks. No message quotes a variable's value.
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
