// Generates docs/reasons.md from the meanings in reasons.yaml and the remedies that the `status`
// command prints.
#pragma once

#include <string>

#include "base/result.h"

namespace definitions {

// Returns the page. Fails if `catalog` lacks a reason of plan::failures() or of a tier's remedies.
base::Result<std::string> reasonsPage(const std::string& catalog);

}  // namespace definitions
