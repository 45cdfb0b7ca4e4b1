#include "plan/web/releases.h"

#include <utility>

namespace plan {

// The status remembers the last two images that were rolled out completely.
void reportRelease(const api::ScalableApp& app, const std::string& templateImage, TierState& out) {
    auto& web = out.summary.web.edit();
    auto& image = web.image = app.status.web->image;
    auto& previous = web.previousImage = app.status.web->previousImage;
    auto& target = web.targetImage = app.status.web->targetImage;
    const auto add = [&](const char* reason, const std::string& note) {
        out.events.push_back({.reason = reason, .action = "Release", .note = "web: " + note});
    };
    if (!templateImage.empty() && templateImage != image && out.settled) {
        if (!image.empty()) {
            add(templateImage == previous ? "RolledBack" : "Released",
                templateImage + " has replaced " + image);
        }
        previous = std::exchange(image, templateImage);
        target.clear();
    } else if (templateImage == image && !target.empty()) {
        add("RolledBack",
            image + " stays, and the rollout of " + std::exchange(target, "") + " was taken back");
    } else if (!image.empty() && !templateImage.empty() && templateImage != image &&
               templateImage != target) {
        target = templateImage;
        add("ReleaseStarted", target + " is replacing " + image);
    }
}

}  // namespace plan
