// Pulls the images of a release without running its programs. A Job for each image names a command that
// does not exist, so the kubelet pulls the image, resolves the variables and checks the user, but
// starts nothing. Results refer to the arguments.
#pragma once

#include <optional>
#include <string>

#include "api/scalable_app.h"
#include "plan/tier.h"

namespace plan {

inline constexpr const char* kPullCommand = "/scalableapp-pull-only";

struct ImagePulls {
    TierIntents intents = {};
    std::string awaitedImage = {};    // empty: no image is awaited
    std::optional<Cause> cause = {};  // why the pull is slow

    bool areDone() const { return !intents.problem && awaitedImage.empty(); }
};

ImagePulls pullImages(const api::ScalableApp& candidate, const Observed& observed);

}  // namespace plan
