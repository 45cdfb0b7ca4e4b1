// What the tiers publish to the application's own programs, as its pods get it: one Secret a tier,
// mounted under /bindings/<type> (the Service Binding specification) and given as environment.
//
//   plan::bind(app, pod);    // the template of web pods, workers and jobs; before overrides
//
// A variable that the container has already is the user's and stays. A tier that comes or goes
// changes the template, so that the pods get its binding by a rollout. Thread safety: pure.
#pragma once

#include <set>
#include <string>

#include "api/scalable_app.h"
#include "base/json.h"

namespace plan {

// Into the first container of the template. `direct`: past any pooler.
void bind(const api::ScalableApp& app, base::Json& podTemplate, bool direct = false);

// Points the user's own references to a pooler's Secret at the server's. Call it after overrides.
void bypassPoolers(const api::ScalableApp& app, base::Json& podTemplate);

// In the variables and volumes of all containers.
void replaceSecret(base::Json& podTemplate, const std::string& from, const std::string& to);

// The Secrets that it reads as variables or files.
std::set<std::string> secretsOf(const base::Json& podTemplate);

}  // namespace plan
