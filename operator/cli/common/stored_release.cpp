#include "cli/common/stored_release.h"

#include <iostream>

#include "plan/common/annotations.h"
#include "plan/release/serving.h"
#include "plan/release/stored.h"
#include "reconcile/resources.h"

namespace cli {

kube::ApiResult<kube::ObjectPtr> readReleaseStore(kube::Client& client,
                                                  const kube::ObjectKey& app) {
    return client.get(*reconcile::childType("apps/v1", plan::kReleaseStoreKind),
                      {app.namespace_, plan::releaseStoreName(app.name)}, {});
}

std::optional<api::ScalableApp> releaseServingInstead(kube::Client& client,
                                                      const api::ScalableApp& app) {
    const auto found = readReleaseStore(client, {app.namespace_, app.name});
    if (!found) {
        // Warn only if a migration or a canary may keep the pods on an older release than the
        // spec's. An invalid tier spec can do that too, but is too rare to warn about.
        if ((app.migration || app.web.canary) && !found.error().is(kube::ErrorKind::NotFound)) {
            std::cerr << "Using the spec's release, because the serving one cannot be read: "
                      << found.error().str() << '\n';
        }
        return std::nullopt;
    }
    const auto store = (*found)->json();
    const auto recorded = plan::servingReleaseIn(&store);
    if (!recorded || plan::annotationOf(store, plan::kHeldByAnnotation).empty()) {
        return std::nullopt;
    }
    std::cerr << "Using the serving release (" << recorded->web.image << "), because the spec's ("
              << app.web.image << ") is held\n";
    auto out = plan::withBoundTiersOnly(plan::withServingRelease(app, *recorded), *recorded);
    out.migration = recorded->migration;
    out.rawSpec = recorded->rawSpec;
    return out;
}

}  // namespace cli
