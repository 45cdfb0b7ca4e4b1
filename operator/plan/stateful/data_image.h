// Keeps a tier from switching to a new default image that cannot use its stored data. The "data
// image" is the image with which a pod was last ready. The pod template does not prove which image
// wrote the data, because it may name one that never started.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "plan/tier.h"

namespace plan {

// Returns what the user has to do before `image` can use the data of `dataImage`, or "" if nothing.
using ImageStep =
    std::function<std::string(const std::string& dataImage, const std::string& image)>;

// Returns the image to keep instead of `wanted`, or nothing if `wanted` can use the data or there
// is no data. Set `hasData` if the tier is known to have data even if no PVC records an image.
std::optional<KeptImage> imageToKeep(const Observed& observed, const std::string& tier,
                                     const std::string& wanted, const ImageStep& stepTo,
                                     bool hasData = false);

// Returns the image of the tier's StatefulSet, or "" if there is none. The name keeps its tag even
// if it also has a digest.
std::string templateImageOf(const Observed& observed, const std::string& tier);

// Returns patches that record each ready member's image on its PVC, which outlives the application.
std::vector<AnnotationPatch> dataImageAnnotations(const Observed& observed,
                                                  const std::string& tier);

}  // namespace plan
