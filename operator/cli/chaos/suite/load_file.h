// Parses the file of `chaos suite --load`. It has fields of an experiment's `load`, such as
// `journeys`.
#pragma once

#include <string>

#include "base/json.h"
#include "base/result.h"

namespace cli::suite {

base::Result<base::Json> parseLoadFile(const std::string& text);

}  // namespace cli::suite
