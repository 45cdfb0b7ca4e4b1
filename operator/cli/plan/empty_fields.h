// Finds manifest fields without a value, such as `backup:` in place of `backup: {}`. The API server
// drops such a null field, so its feature stays off. Only the `plan` command can still see it.
#pragma once

#include <string>
#include <vector>

#include "cli/common/manifest.h"

namespace cli {

std::vector<std::string> emptyFieldWarnings(const Manifest& manifest);

}  // namespace cli
