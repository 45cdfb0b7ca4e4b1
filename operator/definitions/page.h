// docs/fields.md and docs/status-fields.md: every field of every kind in tables.
//
//   page = definitions::pageOf({{"ScalableApp", api::describeScalableApp(problem)}});
//
// Thread safety: pure function.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "base/json.h"

namespace definitions {

// Kinds with their schemas.
std::string pageOf(const std::vector<std::pair<std::string, base::Json>>& kinds);

// Kinds with the schemas of their `status`.
std::string statusPageOf(const std::vector<std::pair<std::string, base::Json>>& kinds);

}  // namespace definitions
