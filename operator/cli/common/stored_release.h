// Reads what the operator has stored about an application's releases (plan/release/stored.h).
#pragma once

#include <optional>

#include "api/scalable_app.h"
#include "kube/client.h"

namespace cli {

kube::ApiResult<kube::ObjectPtr> readReleaseStore(kube::Client& client, const kube::ObjectKey& app);

// If the spec's release is held back, returns the application with the spec of the serving release.
// It reports that choice, or a failure to read the stored release, on stderr.
std::optional<api::ScalableApp> releaseServingInstead(kube::Client& client,
                                                      const api::ScalableApp& app);

}  // namespace cli
