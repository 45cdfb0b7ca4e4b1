// Reads what the operator has stored about an application's releases (plan/release/stored.h).
//
//   if (auto serving = cli::releaseServingInstead(client, app)) { ... }
//
// Thread safety: as the client.
#pragma once

#include <optional>

#include "api/scalable_app.h"
#include "kube/client.h"

namespace cli {

kube::ApiResult<kube::ObjectPtr> readReleaseStore(kube::Client& client, const kube::ObjectKey& app);

// While the spec's release is held: the application with the spec of the release that serves. It says
// so on stderr, and also if it could not find out.
std::optional<api::ScalableApp> releaseServingInstead(kube::Client& client,
                                                      const api::ScalableApp& app);

}  // namespace cli
