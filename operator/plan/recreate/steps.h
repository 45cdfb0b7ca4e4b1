// Decides the next step of a release with `web.rollout: Recreate` (README.md).
#pragma once

#include <optional>
#include <string>

#include "api/scalable_app.h"
#include "plan/recreate/pull.h"
#include "plan/recreate/record.h"
#include "plan/types.h"

namespace plan {

// Sets `hold.recreateStep` and `hold.awaitsStop`, which tell the tiers what to do. They come from
// the rollout's saved progress, so that no tier acts on a step before it has been saved.
void followRecreateRecord(const api::ScalableApp& spec, const Observed& observed,
                          api::ScalableApp::Hold& hold);

struct RecreateProgress {
    RecreateRecord next = {};
    std::optional<ImagePulls> pulls = {};  // image pulls, which precede stopping the old pods
    std::string waitsFor = {};             // what else must be ready before the old pods stop
};

RecreateProgress recreateProgress(const api::ScalableApp& candidate, const Observed& observed);

}  // namespace plan
