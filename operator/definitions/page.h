// Generates docs/fields.md and docs/status-fields.md, which list every field of every kind.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "base/json.h"

namespace definitions {

// Returns docs/fields.md. `kinds` pairs the name of each kind with its schema.
std::string pageOf(const std::vector<std::pair<std::string, base::Json>>& kinds);

// Returns docs/status-fields.md. `kinds` pairs the name of each kind with its status schema.
std::string statusPageOf(const std::vector<std::pair<std::string, base::Json>>& kinds);

}  // namespace definitions
