// Pulls the images of a release without running its programs. Each image gets a Job whose command
// does not exist. The kubelet then pulls the image, resolves the environment variables and checks
// the container's user, but starts nothing. Pointers returned here point into the arguments.
#pragma once

#include <optional>
#include <string>

#include "api/scalable_app.h"
#include "plan/tier.h"

namespace plan {

inline constexpr const char* kPullCommand = "/scalableapp-pull-only";

struct ImagePulls {
    TierIntents intents = {};
    std::string awaitedImage = {};    // an image that is still being pulled, or empty
    std::optional<Cause> cause = {};  // why the pull is slow

    bool areDone() const { return !intents.problem && awaitedImage.empty(); }
};

ImagePulls pullImages(const api::ScalableApp& candidate, const Observed& observed);

}  // namespace plan
