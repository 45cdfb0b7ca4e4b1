// Copies the settings of a pod template into the fields of `spec.web`. Settings without such a
// field are left for the pod template patch. `pod` is a template without default values, with the
// application's container first. Call putVolumes() before adding containers that mount volumes.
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
// Adds a container to `list`, which is "initContainers" or "sidecars". Returns false if the list
// does not accept the container.
bool putContainer(const std::string& list, const base::Json& container, Draft& draft);
void putPorts(const base::Json& pod, Draft& draft);
// Copies the pod's labels, annotations, placement, service account and image pull secrets.
void putOverrides(const base::Json& pod, Draft& draft);

}  // namespace cli::adopt
