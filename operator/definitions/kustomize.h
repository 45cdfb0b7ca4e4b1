// Generates the component in charts/kustomize from the CRD schemas. It tells Kustomize which fields
// are images, by which key to merge each list, and which fields refer to other objects. A reference
// is recognized by a description that begins with a kind, such as "Secret with ..." or "Name of the
// ConfigMap.".
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "base/json.h"

namespace definitions {

using SchemasByKind = std::vector<std::pair<std::string, base::Json>>;

// Returns the file for Kustomize's `configurations`: the image fields and the object references.
base::Json kustomizeFields(const SchemasByKind& schemas);

// Returns the file for Kustomize's `openapi`: the merge keys of the lists.
base::Json kustomizeSchema(const SchemasByKind& schemas);

}  // namespace definitions
