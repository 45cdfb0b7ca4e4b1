#include "cli/common/release_notes.h"

#include "base/json.h"

namespace cli {

std::string noteOnInterruption(const api::ScalableApp& app) {
    return std::string(
               "this release interrupts the application (`web.rollout: Recreate`). Once its images "
               "are pulled, all web pods, workers and jobs stop, and visitors get ") +
           (app.hasLoadBalancerTier() ? "the maintenance page" : "no response") +
           " until a new web pod is ready";
}

}  // namespace cli
