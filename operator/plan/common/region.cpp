#include "plan/common/region.h"

namespace plan {

bool writesHere(const api::ScalableApp& app) {
    return !app.geo || app.geo->regions.empty() ||
           app.remembered.region.writable.value_or(app.geo->primary.region == app.geo->region);
}

bool isDraining(const api::ScalableApp& app) {
    return app.remembered.region.drainingSince.has_value();
}

bool hasShardsInTwoRegions(const api::ScalableApp& app) {
    return app.database && app.database->sharding && api::peerOf(app.geo) != nullptr;
}

bool changesRegions(const api::ScalableApp& app) {
    return app.geo && !app.geo->regions.empty() &&
           (app.geo->primary.term > app.remembered.region.term ||
            app.remembered.region.handingOver);
}

std::optional<api::ScalableApp> limitedToRegion(const api::ScalableApp& app) {
    if (writesHere(app) && !isDraining(app)) {
        return std::nullopt;
    }
    auto out = app;
    out.jobs.clear();
    if (!writesHere(app)) {
        std::erase_if(out.workers, [](const api::Worker& worker) { return !worker.http; });
    }
    return out;
}

std::string purgeOfRegions(const api::ScalableApp& app) {
    const auto forced = app.remembered.region.forcedTerm;
    return app.remembered.region.peerPurge + (forced == 0 ? "" : "/" + std::to_string(forced));
}

}  // namespace plan
