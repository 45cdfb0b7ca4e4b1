// Builds a CustomResourceDefinition from two halves: the schema of the spec, which api::describe
// generates, and a YAML file (the "part") with the resource's names and printer columns.
#pragma once

#include "base/json.h"

namespace definitions {

// Returns the CRD `part` with the generated schema `described` merged into each of its versions.
base::Json definitionOf(base::Json part, const base::Json& described);

}  // namespace definitions
