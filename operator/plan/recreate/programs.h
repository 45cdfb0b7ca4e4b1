// Whether a release changes the programs, so that `web.rollout: Recreate` has to stop the old ones.
//
//   if (plan::interruptsFor(before, after)) { ... announce it ... }
//
// Thread safety: pure functions.
#pragma once

#include <string>

#include "api/scalable_app.h"
#include "plan/types.h"

namespace plan {

// On the release store, in place of a spec that is too large for it.
inline constexpr const char* kProgramsAnnotation = "scalableapp.dev/programs";

// Hashes of what web pods, each worker and the migration run, as JSON.
std::string programsText(const api::ScalableApp& app);

// One of the two has `Recreate`, so that a return to a manifest without the field is covered too.
bool interruptsFor(const api::ScalableApp& before, const api::ScalableApp& after);

// The same for the stored serving release. Once the web pods are being stopped, it holds for any
// other programs, whatever the two specs say.
bool interruptsServingRelease(const api::ScalableApp& spec, const Observed& observed);

}  // namespace plan
