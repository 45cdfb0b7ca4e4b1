// Generates docs/reasons.md from the meanings in reasons.yaml and the remedies that the `status`
// command prints.
#pragma once

#include <string>

#include "base/result.h"

namespace definitions {

// Returns the page. `catalog` is the text of reasons.yaml. Fails if it does not explain every
// reason that appears in plan::failures() or in a tier's remedies.
base::Result<std::string> reasonsPage(const std::string& catalog);

}  // namespace definitions
