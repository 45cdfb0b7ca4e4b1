// The id of a release and the state of its canary test, for the other tiers.
#pragma once

#include <string>
#include <vector>

#include "api/scalable_app.h"
#include "base/json.h"
#include "plan/types.h"

namespace plan {

inline constexpr const char* kCanaryTier = "canary";

// The release's id, on the canary's pods and, with `web.canary`, on the web Deployments.
inline constexpr const char* kReleaseIdAnnotation = "scalableapp.dev/release-id";

// Edges set this header on requests that belong to no single visitor: cache fills and health checks.
inline constexpr const char* kSharedRequestHeader = "X-Edge-Shared";

inline constexpr const char* kReleaseWithdrawn = "ReleaseWithdrawn";
// Reasons of `Ready` for which `progressDeadlineSeconds` does not run.
inline constexpr const char* kTestingRelease = "TestingRelease";
inline constexpr const char* kAwaitingPromotion = "AwaitingPromotion";

// Returns the name of the canary's Deployment and of its headless Service.
std::string canaryName(const api::ScalableApp& app);

// Returns a digest of the fields that a canary tests (`Effect::Tested` in api/traits.h).
std::string canaryReleaseId(const api::ScalableApp& app);

// Returns the web Deployments that are not being deleted.
std::vector<const base::Json*> liveWebDeployments(const Observed& observed);

bool runsRequestedRelease(const api::ScalableApp& app, const base::Json& webDeployment);

// Whether no web Deployment runs the spec's release. Without any Deployment, the stored release counts.
// In a standby region, the first release is new too.
bool isNewRelease(const api::ScalableApp& app, const Observed& observed);

// Whether the release is new, and the status does not yet record that it was accepted.
bool heldByCanary(const api::ScalableApp& app, const Observed& observed);

// Returns the verdicts that the database passes to the other region's `status.geo.peerReleases`.
std::string verdictsForOtherRegion(const api::ScalableApp& app, const Observed& observed);

enum class RegionVerdict : char { Accepted = '+', Withdrawn = '-', Undecided = '?' };

// Returns the other region's verdict on the spec's release. The regions may have different
// environments, so the verdict on a new image, command or arguments counts whatever its environment
// was.
RegionVerdict verdictOfOtherRegion(const api::ScalableApp& app, const Observed& observed);

// Whether the canary has visitors. They may return at any moment, so the web tier must not shrink.
bool canaryTakesVisitors(const api::ScalableApp& app);

}  // namespace plan
