// What pods that are there already are told, each by itself: an annotation, which their downward
// volume makes a file of.
//
//   plan::annotatePods(observed, kEdgeTier, kEpochAnnotation, epoch, intents);
//
// Thread safety: pure functions.
#pragma once

#include <string>

#include "plan/tier.h"

namespace plan {

// What the annotation of an object says; "" where it has none.
std::string annotationOf(const base::Json& object, const std::string& annotation);

// Makes the annotation of that very object say so.
AnnotationPatch annotationPatch(const base::Json& object, const std::string& annotation,
                                const std::string& value);

// Adds a note for every pod of the tier that says otherwise and stays. A missing annotation says
// "".
void annotatePods(const Observed& observed, const std::string& tier, const std::string& annotation,
                  const std::string& value, TierIntents& out);

}  // namespace plan
