// Parses the file that `chaos suite --load` names. The file sets fields of a ChaosExperiment's
// `spec.load`, such as `journeys`.
#pragma once

#include <string>

#include "base/json.h"
#include "base/result.h"

namespace cli::suite {

base::Result<base::Json> parseLoadFile(const std::string& text);

}  // namespace cli::suite
