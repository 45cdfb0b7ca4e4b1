// Finds the parts of a valid spec that exceed a known limit (docs/sizing.md), for the plugin's
// commands `plan` and `check`.
#pragma once

#include <string>
#include <vector>

#include "api/scalable_app.h"

namespace cli {

struct PassedCeiling {
    std::string what;
    std::string remedy;
};

std::vector<PassedCeiling> passedCeilings(const api::ScalableApp& app);

}  // namespace cli
