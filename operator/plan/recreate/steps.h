// Decides the next step of a release with `web.rollout: Recreate` (README.md).
#pragma once

#include <optional>
#include <string>

#include "api/scalable_app.h"
#include "plan/recreate/pull.h"
#include "plan/recreate/record.h"
#include "plan/types.h"

namespace plan {

// Sets `recreateStep` and `awaitsStop`. Tiers act only on a step that is stored.
void followRecreateRecord(const api::ScalableApp& spec, const Observed& observed,
                          api::ScalableApp::Hold& hold);

struct RecreateProgress {
    RecreateRecord next = {};
    std::optional<ImagePulls> pulls = {};  // set until the operator begins to stop the programs
    std::string waitsFor = {};             // what the stop waits for besides the images
};

RecreateProgress recreateProgress(const api::ScalableApp& candidate, const Observed& observed);

}  // namespace plan
