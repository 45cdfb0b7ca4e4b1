// Passes values to running pods without a restart. The operator annotates each pod, and a downward
// API volume presents the annotation as a file.
#pragma once

#include <string>

#include "plan/tier.h"

namespace plan {

std::string annotationOf(const base::Json& object, const std::string& annotation);

// Returns a patch that sets the annotation on exactly this object, identified by its UID.
AnnotationPatch annotationPatch(const base::Json& object, const std::string& annotation,
                                const std::string& value);

// Adds an annotation patch for each pod of the tier that has another value and is not terminating.
// A missing annotation counts as "".
void annotatePods(const Observed& observed, const std::string& tier, const std::string& annotation,
                  const std::string& value, TierIntents& out);

}  // namespace plan
