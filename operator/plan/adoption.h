// Objects that somebody else made and whose owner has given them to an application in writing. They
// become the application's (reconcile/apply.h); what clients know of them stays as it was.
//
//   if (plan::isGivenTo(object, app.name)) { ... }     // also once it is the application's
//   if (const auto* had = plan::givenChild(app, observed, "Service")) {
//       plan::keepForClients(app, *had, service);
//   }
//
// Thread safety: pure functions; what is returned refers to what was given.
#pragma once

#include <string>

#include "api/scalable_app.h"
#include "base/json.h"
#include "plan/types.h"

namespace plan {

// On a Service or an Ingress, with the name of the ScalableApp that may have it.
inline constexpr const char* kAdoptAnnotation = "scalableapp.dev/adopt";

bool isGivenTo(const base::Json& object, const std::string& app);

// The application's own pods can answer in place of those that a given Service leads to now.
bool canServeAdopted(const Plan& plan);

// That of the application's own name; null: there is none, or it was made for the application.
const base::Json* givenChild(const api::ScalableApp& app, const Observed& observed,
                             const std::string& kind);

// `had`: the Service as it is; `service`: as the operator would make it. Its type and its ports
// stay, and lead to what the old ones led to.
void keepForClients(const api::ScalableApp& app, const base::Json& had, base::Json& service);

// The controller that takes care of the Ingress stays, and so do the ports of its paths.
void keepForVisitors(const base::Json& had, base::Json& ingress);

}  // namespace plan
