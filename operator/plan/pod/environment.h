// Converts the spec's environment variables and shared settings into container fields.
#pragma once

#include <vector>

#include "api/scalable_app.h"
#include "base/json.h"

namespace plan {

base::Json environmentOf(const std::vector<api::EnvVar>& variables);
base::Json environmentSourcesOf(const std::vector<api::EnvSource>& sources);

// Merges two lists of variables. For a name in both, `own` wins. Values in `own` can refer to
// `shared` as $(NAME).
base::Json mergedEnvironment(base::Json shared, const base::Json& own);

// Adds the spec's settings that all the application's pods share to a pod template, whose first
// container must be the application's. Call it before bind() and addParts().
void addSharedSettings(const api::ScalableApp& app, base::Json& podTemplate);

// Applies only `runAsUser`, `fsGroup` and `allowRoot` from the spec to the template.
void setUser(const api::ScalableApp& app, base::Json& podTemplate);

}  // namespace plan
