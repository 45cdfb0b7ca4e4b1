// Finds the parts of a valid spec that are past a known ceiling (docs/sizing.md), for `plan` and
// `check`.
//
// Thread safety: a pure function.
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
