// The Secret, Service and variable names that the operator generates, which a spec may refer to.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "api/scalable_app.h"

namespace cli {

struct GeneratedNames {
    std::set<std::string> secrets;
    std::set<std::string> services;
    // the environment variables with the servers' addresses and logins
    std::set<std::string> variables;
    // The errors of tiers whose spec the operator refuses. `services` lacks those tiers' Services.
    std::vector<std::string> refusals;
};

GeneratedNames generatedNamesOf(const api::ScalableApp& app);

}  // namespace cli
