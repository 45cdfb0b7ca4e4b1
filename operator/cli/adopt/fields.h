// Copies the settings of an existing pod template into the fields of `spec.web`. Settings that have
// no such field are left for `podTemplatePatch`. `pod` must have its default values removed, and
// the application's container first. Call putVolumes() before adding containers that mount volumes.
#pragma once

#include <string>
#include <vector>

#include "base/json.h"
#include "cli/adopt/draft.h"

namespace cli::adopt {

// Returns the pod's init containers and regular containers.
std::vector<base::Json*> containersOf(base::Json& pod);

void putProgram(const std::string& at, const base::Json& container, Draft& draft);
void putVolumes(const base::Json& pod, Draft& draft);
// Adds a container to `list`, which is "initContainers" or "sidecars". Returns false and adds
// nothing if the container's name or image would make the manifest invalid.
bool putContainer(const std::string& list, const base::Json& container, Draft& draft);
void putPorts(const base::Json& pod, Draft& draft);
// Copies the pod's labels, annotations, placement, service account and image pull secrets.
void putOverrides(const base::Json& pod, Draft& draft);

}  // namespace cli::adopt
