// Pulls the images of a release without running its programs. A Job for each image names a command
// that does not exist, so the kubelet does all but the start: it pulls the image, resolves the
// variables and checks the user.
//
// Thread safety: a pure function; what is returned refers to what was given.
#pragma once

#include <optional>
#include <string>

#include "api/scalable_app.h"
#include "plan/tier.h"

namespace plan {

inline constexpr const char* kPullCommand = "/scalableapp-pull-only";

struct ImagePulls {
    TierIntents intents = {};
    std::string awaitedImage = {};    // empty: none
    std::optional<Cause> cause = {};  // why that takes long

    bool areDone() const { return !intents.problem && awaitedImage.empty(); }
};

ImagePulls pullImages(const api::ScalableApp& candidate, const Observed& observed);

}  // namespace plan
