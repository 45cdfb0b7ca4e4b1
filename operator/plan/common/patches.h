// The parts of a JSON patch to an object that the operator has observed.
//
//   plan::patchOf(deployment, {plan::podAnnotationOperation(deployment, key, value)});
//
// Thread safety: pure functions.
#pragma once

#include <string>
#include <vector>

#include "base/json.h"
#include "plan/types.h"

namespace plan {

// Fails the patch unless the value at `path` is the UID of `object`.
base::Json uidTest(const std::string& path, const base::Json& object);

// It first tests the UID, so it never changes a later object of the same name.
Patch patchOf(const base::Json& object, const std::vector<base::Json>& operations);

// Sets an annotation of a Deployment's pod template, which starts a rollout.
base::Json podAnnotationOperation(const base::Json& deployment, const std::string& key,
                                  const std::string& value);

}  // namespace plan
