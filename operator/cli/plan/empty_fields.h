// Finds fields without a value, such as `backup:`, that would turn a feature on as `backup: {}`.
// YAML reads them as null, and the API server drops them, so only `plan` can see them.
#pragma once

#include <string>
#include <vector>

#include "cli/common/manifest.h"

namespace cli {

std::vector<std::string> emptyFieldWarnings(const Manifest& manifest);

}  // namespace cli
