// The ControllerRevision NAME-release, which stores the serving release and the history.
//
//   auto serving = plan::servingReleaseIn(plan::releaseStoreOf(observed));
//
// It outlasts the Deployments, the Jobs and the status. It is not a ConfigMap, because the operator
// must not be able to change those of a team. Its `data` is immutable, so the content is in
// annotations. Thread safety: pure functions.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "api/scalable_app.h"
#include "base/json.h"
#include "plan/release/release_record.h"
#include "plan/types.h"

namespace plan {

inline constexpr const char* kServingAnnotation = "scalableapp.dev/serving";
// In the same form, the release before it, while tiers or workers of that one still run (outgoing.h).
inline constexpr const char* kOutgoingAnnotation = "scalableapp.dev/outgoing";
// Of both together. With the history's 96 kB, this stays below the 256 kB that Kubernetes allows
// for annotations.
inline constexpr size_t kLongestServingRelease = 150 << 10;
// "Migration", "RefusedTier" or "Canary" while the spec's release is held.
inline constexpr const char* kHeldByAnnotation = "scalableapp.dev/held-by";

std::string releaseStoreName(const std::string& app);

// Null: there is none.
const base::Json* releaseStoreOf(const Observed& observed);

// The value of kServingAnnotation. Empty if the spec is too large.
std::string servingReleaseText(const api::ScalableApp& serving);

// Only the fields of the spec are valid. Empty: `store` is null or has no readable release.
std::optional<api::ScalableApp> servingReleaseIn(const base::Json* store);
std::optional<api::ScalableApp> outgoingReleaseIn(const base::Json* store);

// `like` with another spec. It keeps the default images that were resolved for its servers.
std::optional<api::ScalableApp> withOtherSpec(const api::ScalableApp& like, const base::Json& spec);

// Returns the history, the oldest release first.
std::vector<RecordedRelease> storedReleases(const Observed& observed);

}  // namespace plan
