// cluster-autoscaler keeps the node of a pod that has an emptyDir on disk, unless an annotation lists
// the volume as safe to lose. It goes on the pods instead of their template, so it reaches running
// members and follows the size of their set without a restart.
//
// Thread safety: pure functions.
#pragma once

#include <vector>

#include "plan/types.h"

namespace plan {

// For the members of all StatefulSets. The only member of a set keeps its node, because its eviction
// is an outage.
std::vector<AnnotationPatch> scratchVolumeAnnotations(const Observed& observed);

}  // namespace plan
