// A CustomResourceDefinition from its two halves: the schema that the operator's own code describes
// (api::describe), and a part with what it does not read: names, columns, the status.
//
//   auto definition = definitions::definitionOf(part, api::describeScalableApp(problem));
//
// Thread safety: pure function.
#pragma once

#include "base/json.h"

namespace definitions {

// `part`: the whole definition with an empty `spec` among the properties.
base::Json definitionOf(base::Json part, const base::Json& described);

// Describes the fields of a structure that repeats, such as `overrides`, only at its first use and
// refers to that from the others. `kubectl apply` stores a CRD in an annotation of at most 256 KiB.
base::Json withoutRepeatedDescriptions(base::Json definition);

}  // namespace definitions
