// docs/reasons.md: the meanings in reasons.yaml, with the remedies that `status` prints.
//
//   auto page = definitions::reasonsPage(contentOf("operator/definitions/reasons.yaml"));
//
// Thread safety: pure function.
#pragma once

#include <string>

#include "base/result.h"

namespace definitions {

// Fails if the catalog lacks a reason of plan::failures() or of a tier's remedies.
base::Result<std::string> reasonsPage(const std::string& catalog);

}  // namespace definitions
