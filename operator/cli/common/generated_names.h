// The names that the operator derives from an application's name, and that its spec may refer to.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "api/scalable_app.h"

namespace cli {

struct GeneratedNames {
    std::set<std::string> secrets;
    std::set<std::string> services;
    std::set<std::string> variables;  // the environment variables that the bindings set
    // Why tiers could not be planned. The Services of those tiers are missing from `services`.
    std::vector<std::string> refusals;
};

GeneratedNames generatedNamesOf(const api::ScalableApp& app);

}  // namespace cli
