// The ControllerRevision NAME-release stores the spec of the release that now serves, and the
// release history. It outlasts the Deployments, the Jobs and the status. A ConfigMap is not used,
// because the permission to update it would also cover users' ConfigMaps. A ControllerRevision's
// `data` is immutable, so the content is in annotations.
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
// The annotation with the previous release's spec, while its tiers or workers still run
// (outgoing.h).
inline constexpr const char* kOutgoingAnnotation = "scalableapp.dev/outgoing";
// The size limit of the serving and the outgoing spec together. With the release history (up to 96
// kB), they stay below Kubernetes' limit of 256 kB for an object's annotations.
inline constexpr size_t kLongestServingRelease = 150 << 10;
// The annotation that says what delays a new release, such as a migration (api::ReleaseHold).
inline constexpr const char* kHeldByAnnotation = "scalableapp.dev/held-by";

std::string releaseStoreName(const std::string& app);

// Returns the ControllerRevision that stores the releases, or null if it does not exist.
const base::Json* releaseStoreOf(const Observed& observed);

// Returns the spec as text for kServingAnnotation, or an empty string if it is too large.
std::string servingReleaseText(const api::ScalableApp& serving);

// These parse a stored release, which has no status. They return nothing if `store` is null or
// invalid.
std::optional<api::ScalableApp> servingReleaseIn(const base::Json* store);
std::optional<api::ScalableApp> outgoingReleaseIn(const base::Json* store);

// Parses `spec`, and takes the name and the database, cache and queue images from `like`.
std::optional<api::ScalableApp> withOtherSpec(const api::ScalableApp& like, const base::Json& spec);

// Returns the history, the oldest release first.
std::vector<RecordedRelease> storedReleases(const Observed& observed);

// Returns the object with the fields `firstKeys` in front. JSON that is written to an annotation
// needs a fixed field order, because another order could change the annotated object's hash.
base::Json withKeyOrder(const base::Json& object, std::initializer_list<const char*> firstKeys);

}  // namespace plan
