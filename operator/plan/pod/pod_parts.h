// Adds `envFrom`, `volumes`, `initContainers` and `sidecars` from the spec to a pod template.
//
// Sidecars are init containers with restartPolicy Always. They start before the application and
// stop after it, and a Job does not wait for them.
#pragma once

#include "api/containers.h"
#include "base/json.h"

namespace plan {

// The first container of the template must be the application's. Call it after bind(), so that
// containers without their own image get the same bindings.
void addParts(const api::PodParts& parts, base::Json& podTemplate);

// Returns a container's `resources` with only the requests and limits that are given.
base::Json resourcesJson(const api::Resources& resources);

}  // namespace plan
