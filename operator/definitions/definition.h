// Builds a CustomResourceDefinition from two halves: the schema of the spec, which the operator's
// code describes (api::describe), and a YAML part with the names and the columns.
#pragma once

#include "base/json.h"

namespace definitions {

// Returns the complete CRD. `part` is the CRD with an empty `spec` among its properties.
base::Json definitionOf(base::Json part, const base::Json& described);

}  // namespace definitions
