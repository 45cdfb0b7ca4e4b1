// Decides whether a release changes the programs, so that `web.rollout: Recreate` must stop them.
#pragma once

#include <string>

#include "api/scalable_app.h"
#include "plan/types.h"

namespace plan {

// The result of programsText(), on the release store in place of a spec that is too large to store.
inline constexpr const char* kProgramsAnnotation = "scalableapp.dev/programs";

// Returns JSON with a hash of the program of the web pods, of each worker and of the migration.
std::string programsText(const api::ScalableApp& app);

// Whether the change interrupts the application. `Recreate` in either spec counts, which covers a
// rollback to a manifest without the field.
bool interruptsFor(const api::ScalableApp& before, const api::ScalableApp& after);

// Like interruptsFor, for the stored serving release. Once the web pods are being stopped, any change
// of the programs counts, whatever the two specs say.
bool interruptsServingRelease(const api::ScalableApp& spec, const Observed& observed);

}  // namespace plan
