// Adoption of existing Services and Ingresses that a user has annotated for an application. The
// application takes them over (reconcile/apply.h), and keeps the settings that clients depend on.
#pragma once

#include <string>

#include "api/scalable_app.h"
#include "base/json.h"
#include "plan/types.h"

namespace plan {

// The annotation of a Service or an Ingress that names the ScalableApp that may adopt the object.
inline constexpr const char* kAdoptAnnotation = "scalableapp.dev/adopt";

// Whether the object is annotated for adoption by `app`. This stays true after the adoption.
bool isGivenTo(const base::Json& object, const std::string& app);

// Whether the application's web pods are ready, so that an adopted Service can switch to them.
bool canServeAdopted(const Plan& plan);

// Returns the adopted Service or Ingress (`kind`) that has the application's name. Returns null if
// there is no such object, or if the operator created it.
const base::Json* givenChild(const api::ScalableApp& app, const Observed& observed,
                             const std::string& kind);

// Copies the type and the ports of the existing Service `had` into the planned `service`, so that
// clients reach the same container ports as before.
void keepForClients(const api::ScalableApp& app, const base::Json& had, base::Json& service);

// Copies the ingress class and the backend ports of the existing Ingress `had` into `ingress`.
void keepForVisitors(const base::Json& had, base::Json& ingress);

}  // namespace plan
