// cluster-autoscaler keeps the node of a pod that has an emptyDir on disk, unless an annotation
// lists the volume as safe to lose. The operator annotates the pods instead of their template, so
// that the annotation reaches running members and follows the size of their set without a restart.
#pragma once

#include <vector>

#include "plan/types.h"

namespace plan {

// Returns the annotation patches for the members of all StatefulSets. A set's only member gets no
// annotation and keeps its node, because its eviction would be an outage.
std::vector<AnnotationPatch> scratchVolumeAnnotations(const Observed& observed);

}  // namespace plan
