// The environment of a container, as the spec has it.
//
//   container["env"] = plan::environmentOf(app.web.env);
//
// Thread safety: pure functions.
#pragma once

#include <vector>

#include "api/scalable_app.h"
#include "base/json.h"

namespace plan {

base::Json environmentOf(const std::vector<api::EnvVar>& variables);
base::Json environmentSourcesOf(const std::vector<api::EnvSource>& sources);

// Both lists with each name once, where `own` wins. Values of `own` can refer to `shared` by $(NAME).
base::Json mergedEnvironment(base::Json shared, const base::Json& own);

// The fields that apply to every process, for a template whose first container is the
// application's. Call it before bind() and addParts().
void addSharedSettings(const api::ScalableApp& app, base::Json& podTemplate);

// Only `runAsUser`, `fsGroup` and `allowRoot`.
void setUser(const api::ScalableApp& app, base::Json& podTemplate);

}  // namespace plan
