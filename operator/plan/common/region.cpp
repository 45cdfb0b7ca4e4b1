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
           app.remembered.region.writable.value_or(app.geo->primary.region == app.geo->region);
}

bool isDraining(const api::ScalableApp& app) {
    return app.remembered.region.drainingSince.has_value();
}

bool otherRegionLeads(const api::ScalableApp& app) {
    const auto& summary = app.remembered.region.summary;
    return app.geo && !writesHere(app) && base::viewAt(summary, "/primary") != app.geo->region &&
           base::boolAt(summary, "/peerWrites") == true;
}

std::map<std::string, base::WallTime> jobsStoppedAt(const api::ScalableApp& app) {
    std::map<std::string, base::WallTime> out;
    const auto* times = base::at(app.remembered.region.summary, "/jobsStoppedAt");
    if (times != nullptr && times->is_object()) {
        for (const auto& item : times->items()) {
            out[item.key()] = timeOr1970(base::viewAt(item.value(), ""));
        }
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
    const auto& region = app.remembered.region;
    // `flushedTerm` is included so that the edges are purged again after Redis is flushed. The
    // flush may end after requests are no longer held back.
    return region.peerPurge +
           (region.forcedTerm == 0 ? "" : std::format("/{}", region.forcedTerm)) +
           (region.takeoverTerm == 0
                ? ""
                : std::format("/{}/{}", region.takeoverTerm, region.flushedTerm));
}

}  // namespace plan
