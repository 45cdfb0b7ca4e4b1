// Checks the schema of a CustomResourceDefinition against the Kubernetes API conventions.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "base/json_fwd.h"

namespace lint {

// Returns one line per violation. `bytes` is the size of the shipped CRD in kubectl's annotation.
std::vector<std::string> lintCrd(const base::Json& crd, size_t bytes);

}  // namespace lint
