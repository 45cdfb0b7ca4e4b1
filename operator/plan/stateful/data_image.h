// Keeps a default image that cannot use a tier's stored data away from its servers. The evidence is
// the image on which a member was ready, because a pod template may name one that never started.
//
//   auto kept = plan::imageToKeep(observed, "cache", app.cache->image, stepToDefaultRedis);
//
// Thread safety: pure functions.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "plan/tier.h"

namespace plan {

// What the user has to do before `image` can use the data of `dataImage`. Empty: nothing.
using ImageStep =
    std::function<std::string(const std::string& dataImage, const std::string& image)>;

// Empty: `wanted` fits the data, or the tier has none. `hasData`: the tier knows in another way that
// its members have run.
std::optional<KeptImage> imageToKeep(const Observed& observed, const std::string& tier,
                                     const std::string& wanted, const ImageStep& stepTo,
                                     bool hasData = false);

// The image of the tier's StatefulSet, with its tag also beside a digest. Empty: there is none.
std::string templateImageOf(const Observed& observed, const std::string& tier);

// Writes the image of each ready member on its PVC, which outlives the tier and the application.
std::vector<AnnotationPatch> dataImageAnnotations(const Observed& observed,
                                                  const std::string& tier);

}  // namespace plan
