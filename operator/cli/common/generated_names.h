// The names that the operator derives from an application's name, and that its spec may refer to.
//
//   if (cli::generatedNamesOf(app).secrets.contains("shop-pooler")) { ... }
//
// Thread safety: a pure function.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "api/scalable_app.h"

namespace cli {

struct GeneratedNames {
    std::set<std::string> secrets;
    std::set<std::string> services;
    std::set<std::string> variables;  // of the bindings
    // Why a tier cannot be planned. Its Services are then missing above.
    std::vector<std::string> refusals;
};

GeneratedNames generatedNamesOf(const api::ScalableApp& app);

}  // namespace cli
