// The ControllerRevision NAME-release, which stores the serving release and the history. It outlasts
// the Deployments, the Jobs and the status. It is not a ConfigMap, because the operator must not be
// able to change a team's ConfigMaps. Its `data` is immutable, so the content is in annotations.
#pragma once

#include <initializer_list>
#include <optional>
#include <string>
#include <vector>

#include "api/scalable_app.h"
#include "base/json.h"
#include "plan/release/release_record.h"
#include "plan/types.h"

namespace plan {

inline constexpr const char* kServingAnnotation = "scalableapp.dev/serving";
// The previous release in the same form, while its tiers or workers still run (outgoing.h).
inline constexpr const char* kOutgoingAnnotation = "scalableapp.dev/outgoing";
// The limit for both releases. With the history's 96 kB, it fits Kubernetes' 256 kB for annotations.
inline constexpr size_t kLongestServingRelease = 150 << 10;
// The api::ReleaseHold while the spec's release is held.
inline constexpr const char* kHeldByAnnotation = "scalableapp.dev/held-by";

std::string releaseStoreName(const std::string& app);

// Returns the store, or null if it does not exist.
const base::Json* releaseStoreOf(const Observed& observed);

// Returns the value of kServingAnnotation, or an empty string if the spec is too large.
std::string servingReleaseText(const api::ScalableApp& serving);

// Returns the release with only its spec's fields, or nothing if `store` is null or unreadable.
std::optional<api::ScalableApp> servingReleaseIn(const base::Json* store);
std::optional<api::ScalableApp> outgoingReleaseIn(const base::Json* store);

// Returns `like` with another spec, but with the default images that were resolved for its servers.
std::optional<api::ScalableApp> withOtherSpec(const api::ScalableApp& like, const base::Json& spec);

// Returns the history, the oldest release first.
std::vector<RecordedRelease> storedReleases(const Observed& observed);

// Returns the object with `firstKeys` in front. A status that is copied to an annotation has a fixed
// order of keys, because the annotation's text is stored and can be part of an object's hash.
base::Json withKeyOrder(const base::Json& object, std::initializer_list<const char*> firstKeys);

}  // namespace plan
