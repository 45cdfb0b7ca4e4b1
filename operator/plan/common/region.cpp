#include "plan/common/region.h"

namespace plan {

bool writesHere(const api::ScalableApp& app) {
    return !app.geo || app.geo->regions.empty() ||
           base::boolAt(app.lastStatus, "/geo/writable")
               .value_or(app.geo->primary.region == app.geo->region);
}

bool isDraining(const api::ScalableApp& app) {
    return base::at(app.lastStatus, "/geo/drainingSince") != nullptr;
}

bool changesRegions(const api::ScalableApp& app) {
    return app.geo && !app.geo->regions.empty() &&
           (app.geo->primary.term > base::intAt(app.lastStatus, "/geo/term") ||
            base::viewAt(app.lastStatus, "/geo/state") == "HandingOver");
}

std::optional<api::ScalableApp> limitedToRegion(const api::ScalableApp& app) {
    if (writesHere(app) && !isDraining(app)) {
        return std::nullopt;
    }
    auto out = app;
    out.jobs.clear();
    if (!writesHere(app)) {
        out.workers.clear();
    }
    return out;
}

std::string purgeOfRegions(const api::ScalableApp& app) {
    const auto forced = base::intAt(app.lastStatus, "/geo/forcedTerm").value_or(0);
    return base::textAt(app.lastStatus, "/geo/peerPurge") +
           (forced == 0 ? "" : "/" + std::to_string(forced));
}

}  // namespace plan
