// Decides which pods the application's public Service selects.
//
// The Service selects the outermost tier that is in the spec and serves. It switches to a new tier
// only when all of that tier's pods are ready, and the previous tier is removed only after the
// switch. When no load balancer is left, it selects the web pods (except in maintenance), because
// less resilience is better than no response. With an edge tier, the edges use a second Service,
// <app>-origin, which selects what the public Service would select without them.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "api/scalable_app.h"
#include "base/json.h"
#include "plan/common/web_groups.h"
#include "plan/types.h"

namespace plan {

// With the value "true", this annotation marks a ScalableApp that shares a host with another on
// purpose.
inline constexpr const char* kSharedHostAnnotation = "scalableapp.dev/shared-host";

inline constexpr int64_t kPublicPort = 80;

// Returns the tier that the public Service selects now, or "" if the Service does not exist yet.
std::string entryOf(const api::ScalableApp& app, const Observed& observed);

// Like entryOf(), but returns the tier behind the edges if the public Service selects the edges.
std::string innerEntryOf(const api::ScalableApp& app, const Observed& observed);

// Whether the public Service or the origin Service selects this tier's pods.
bool leadsTo(const api::ScalableApp& app, const Observed& observed, const std::string& tier);

// Whether the spec asks for a Gateway, or an earlier spec did and its objects have to be removed.
bool concernsGateway(const api::ScalableApp& app);

// Returns the name of the Secret with the public TLS certificate, or "" if there is none.
const std::string& tlsSecretOf(const api::ScalableApp& app);

// Puts `loadBalancer.annotations` on the object that exposes the application, such as a Gateway.
void annotateExposure(const api::ScalableApp& app, base::Json& object);

base::Json publicService(const api::ScalableApp& app, const Observed& observed);

// Returns the Service <app>-origin, through which the edges reach the tier behind them.
base::Json originService(const api::ScalableApp& app, const Observed& observed);

// Returns until when terminating load balancers, which get no more updates, may send requests to
// web pods. Returns nothing if there are no such load balancers.
std::optional<base::WallTime> webTrafficEndsAt(const api::ScalableApp& app,
                                               const Observed& observed);

// Whether a load balancer pod is terminating, or will be once their rollout reaches it.
bool balancersAreReplaced(const api::ScalableApp& app, const Observed& observed);

// Whether the web tier's leaving Deployments may be removed, because the others have their capacity
// and no load balancer sends them requests.
bool mayLeave(const api::ScalableApp& app, const Observed& observed, const Handover& handover);

}  // namespace plan
