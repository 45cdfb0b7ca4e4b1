// Generates the Kustomize component in charts/kustomize from the descriptions of the fields. A
// field is included if it is called `image`, if its description begins with the kind that it names
// ("Secret with ...", "Name of the ConfigMap."), or if it is a list with a key.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "base/json.h"

namespace definitions {

using SchemasByKind = std::vector<std::pair<std::string, base::Json>>;

// Returns the file for Kustomize's `configurations`: the image fields and the references to other
// objects.
base::Json kustomizeFields(const SchemasByKind& schemas);

// Returns the file for Kustomize's `openapi`: the merge keys of the lists.
base::Json kustomizeSchema(const SchemasByKind& schemas);

}  // namespace definitions
