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

}  // namespace definitions
