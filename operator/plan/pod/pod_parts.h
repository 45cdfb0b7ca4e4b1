// What a spec puts beside the application's own container, as a pod template has it: `envFrom`,
// `volumes`, `initContainers` and `sidecars`.
//
//   plan::bind(app, pod);
//   plan::addParts(app.web.parts, pod);    // after it: containers without an image get the same
//
// Sidecars are init containers that go on (restartPolicy Always): they are there before the
// application and end after it, and a Job does not wait for them. Thread safety: pure function.
#pragma once

#include "api/containers.h"
#include "base/json.h"

namespace plan {

// The first container of the template is the application's.
void addParts(const api::PodParts& parts, base::Json& podTemplate);

// {"requests": ..., "limits": ...}, as far as they are given.
base::Json resourcesJson(const api::Resources& resources);

}  // namespace plan
