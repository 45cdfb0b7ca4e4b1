// Reads what the operator has stored about an application's releases (plan/release/stored.h).
#pragma once

#include <optional>

#include "api/scalable_app.h"
#include "kube/client.h"

namespace cli {

kube::ApiResult<kube::ObjectPtr> readReleaseStore(kube::Client& client, const kube::ObjectKey& app);

// If the current spec's rollout is held back, as by a migration, returns the application with the
// older spec that its pods still run, and says so on stderr. Otherwise returns nullopt. A read
// error also gives nullopt, with a note on stderr if it may matter.
std::optional<api::ScalableApp> releaseServingInstead(kube::Client& client,
                                                      const api::ScalableApp& app);

}  // namespace cli
