// Builds JSON patches for objects that the operator has observed.
#pragma once

#include <string>
#include <vector>

#include "base/json.h"
#include "plan/types.h"

namespace plan {

// Returns an operation that fails the patch unless the value at `path` is the UID of `object`.
base::Json uidTest(const std::string& path, const base::Json& object);

// Returns a patch that first tests the UID, so it never changes a later object of the same name.
Patch patchOf(const base::Json& object, const std::vector<base::Json>& operations);

// Sets an annotation of a Deployment's pod template, which starts a rollout.
base::Json podAnnotationOperation(const base::Json& deployment, const std::string& key,
                                  const std::string& value);

}  // namespace plan
