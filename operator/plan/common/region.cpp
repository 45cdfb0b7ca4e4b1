#include "plan/common/region.h"

#include <format>

namespace plan {
namespace {

base::WallTime timeOr1970(std::string_view text) {
    base::WallTime time;
    return base::parseTime(text, time) ? time : base::WallTime();
}

}  // namespace

bool writesHere(const api::ScalableApp& app) {
    return !app.geo || app.geo->regions.empty() ||
           app.status.geo->writable.value_or(app.geo->primary.region == app.geo->region);
}

bool isDraining(const api::ScalableApp& app) {
    return app.status.geo->drainingSince.has_value();
}

bool otherRegionLeads(const api::ScalableApp& app) {
    return app.geo && !writesHere(app) && app.status.geo->primary != app.geo->region &&
           app.status.geo->peerWrites == true;
}

std::map<std::string, base::WallTime> jobsStoppedAt(const api::ScalableApp& app) {
    std::map<std::string, base::WallTime> out;
    for (const auto& [job, time] : app.status.geo->jobsStoppedAt) {
        out[job] = timeOr1970(time);
    }
    return out;
}

base::WallTime cronJobCreation(const base::Json& cronJob) {
    return timeOr1970(base::viewAt(cronJob, "/metadata/creationTimestamp"));
}

base::WallTime lastScheduleOf(const base::Json& cronJob) {
    return timeOr1970(base::viewAt(cronJob, "/status/lastScheduleTime"));
}

bool hasShardsInTwoRegions(const api::ScalableApp& app) {
    return app.database && app.database->sharding && api::peerOf(app.geo) != nullptr;
}

bool changesRegions(const api::ScalableApp& app) {
    return app.geo && !app.geo->regions.empty() &&
           (app.geo->primary.term > app.status.geo->term ||
            app.status.geo->state == api::RegionState::HandingOver);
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
    const auto& region = *app.status.geo;
    // After a change of the primary region, the edges may cache responses built from stale Redis
    // data. `flushedTerm` changes once that data has been removed. It is part of the returned purge
    // token, so that the edges are then purged again.
    return region.peerPurge +
           (region.forcedTerm > 0 ? std::format("/{}", *region.forcedTerm) : "") +
           (region.takeoverTerm == 0
                ? ""
                : std::format("/{}/{}", region.takeoverTerm, region.flushedTerm));
}

}  // namespace plan
