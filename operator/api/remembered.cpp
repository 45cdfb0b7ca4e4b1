#include "api/remembered.h"

namespace api {
namespace {

using base::arrayAt;
using base::boolAt;
using base::intAt;
using base::Json;
using base::textAt;

Json copyAt(const Json& object, std::string_view pointer) {
    const auto* found = base::at(object, pointer);
    return found == nullptr ? Json() : *found;
}

std::optional<base::WallTime> wallTimeAt(const Json& object, std::string_view pointer) {
    base::WallTime out;
    return base::parseTime(textAt(object, pointer), out) ? std::optional(out) : std::nullopt;
}

std::vector<std::string> textsAt(const Json& object, std::string_view pointer) {
    std::vector<std::string> out;
    for (const auto& item : arrayAt(object, pointer)) {
        if (const auto text = base::viewAt(item, ""); !text.empty()) {
            out.emplace_back(text);
        }
    }
    return out;
}

// `parent`: the status, or an item of `status.sharding.clusters`.
RememberedDatabase databaseIn(const Json& parent) {
    RememberedDatabase out;
    out.timeline = intAt(parent, "/database/timeline").value_or(0);
    out.majorVersion = intAt(parent, "/database/majorVersion").value_or(0);
    out.keptMajorVersion = intAt(parent, "/database/keptMajorVersion").value_or(0);
    if (const auto* failure = base::at(parent, "/database/failedUpgrade")) {
        out.failedUpgrade = FailedUpgrade{.to = intAt(*failure, "/to").value_or(0),
                                          .image = textAt(*failure, "/image"),
                                          .message = textAt(*failure, "/message")};
    }
    out.importStep = textAt(parent, "/database/import/step");
    out.import = copyAt(parent, "/database/import");
    out.secrets = textsAt(parent, "/database/secrets");
    for (const auto& member : arrayAt(parent, "/database/members")) {
        out.divergedWal[textAt(member, "/name")] = textAt(member, "/divergedWal/path");
    }
    return out;
}

RememberedBackup backupIn(const Json& parent) {
    return {.exists = base::at(parent, "/backup/last") != nullptr,
            .location = textAt(parent, "/backup/location"),
            .missedSince = wallTimeAt(parent, "/backup/missedSince"),
            .summary = copyAt(parent, "/backup"),
            .rehearsal = copyAt(parent, "/backup/rehearsal")};
}

std::map<int64_t, RememberedCluster> clustersIn(const Json& status) {
    std::map<int64_t, RememberedCluster> out;
    for (const auto& item : arrayAt(status, "/sharding/clusters")) {
        out[intAt(item, "/number").value_or(0)] = {.listed = true,
                                                   .ready = boolAt(item, "/ready").value_or(false),
                                                   .empty = item.contains("empty"),
                                                   .database = databaseIn(item),
                                                   .backup = backupIn(item)};
    }
    out[0].database = databaseIn(status);
    out[0].backup = backupIn(status);
    return out;
}

RememberedSharding shardingIn(const Json& status) {
    RememberedSharding out;
    for (const auto& item : arrayAt(status, "/sharding/shards")) {
        out.map.push_back({.name = textAt(item, "/name"),
                           .cluster = intAt(item, "/cluster"),
                           .inApp = item.contains("inApp"),
                           .moves = intAt(item, "/moves").value_or(0),
                           .sizeMiB = intAt(item, "/sizeMiB"),
                           .transactionsPerSecond = intAt(item, "/transactionsPerSecond")});
    }
    out.bound = boolAt(status, "/sharding/bound");
    out.named = base::at(status, "/sharding/named") != nullptr;
    out.migrationWaits = boolAt(status, "/sharding/migrationWaits").value_or(false);
    out.heldFor = textAt(status, "/sharding/heldFor");
    out.moving = textAt(status, "/sharding/move/name");
    out.typeChanges = intAt(status, "/sharding/typeChanges/count").value_or(0);
    out.typeChangeSeenAt = textAt(status, "/sharding/typeChanges/lastSeenAt");
    out.lastMove = copyAt(status, "/sharding/lastMove");
    out.summary = copyAt(status, "/sharding");
    return out;
}

RememberedRegion regionIn(const Json& status) {
    const auto* geo = base::at(status, "/geo");
    if (geo == nullptr || !geo->is_object()) {
        return {};
    }
    return {.writable = boolAt(*geo, "/writable"),
            .term = intAt(*geo, "/term"),
            .forcedTerm = intAt(*geo, "/forcedTerm").value_or(0),
            .handingOver = base::viewAt(*geo, "/state") == "HandingOver",
            .drainingSince = wallTimeAt(*geo, "/drainingSince"),
            .migrated = textAt(*geo, "/migrated"),
            .peerPurge = textAt(*geo, "/peerPurge"),
            .peerReleases = textAt(*geo, "/peerReleases"),
            .takeoverTerm = intAt(*geo, "/takeoverTerm").value_or(0),
            .flushedTerm = intAt(*geo, "/flushedTerm").value_or(0),
            .summary = *geo};
}

RememberedOperation operationIn(const Json& item) {
    // An unreadable deadline counts as past, which ends the operation.
    RememberedOperation out{.kind = textAt(item, "/kind"),
                            .set = textAt(item, "/set"),
                            .step = textAt(item, "/step"),
                            .message = textAt(item, "/message"),
                            .startedAt = wallTimeAt(item, "/startedAt").value_or(base::WallTime()),
                            .deadline = wallTimeAt(item, "/deadline").value_or(base::WallTime())};
    if (const auto* parameters = base::at(item, "/parameters")) {
        for (const auto& parameter : parameters->items()) {
            out.parameters[parameter.key()] = textAt(parameter.value(), "");
        }
    }
    return out;
}

}  // namespace

const RememberedCluster& Remembered::cluster(int64_t number) const {
    static const RememberedCluster kUnknownValue{};
    const auto found = clusters.find(number);
    return found == clusters.end() ? kUnknownValue : found->second;
}

Remembered parseRemembered(const Json& status) {
    Remembered out;
    out.planned = base::at(status, "/web") != nullptr;
    out.clusters = clustersIn(status);
    out.poolerBound = boolAt(status, "/pooler/bound");
    out.sharding = shardingIn(status);
    out.region = regionIn(status);
    for (const auto& item : arrayAt(status, "/operations")) {
        out.operations.push_back(operationIn(item));
    }
    for (const auto& set : arrayAt(status, "/sets")) {
        out.primaries[textAt(set, "/name")] = textAt(set, "/primary");
    }
    out.release = {.image = textAt(status, "/web/image"),
                   .previousImage = textAt(status, "/web/previousImage"),
                   .targetImage = textAt(status, "/web/targetImage")};
    for (const auto& release : arrayAt(status, "/web/releases")) {
        out.release.history.push_back(release);
    }
    if (const auto since = wallTimeAt(status, "/loadBalancer/errors/since")) {
        out.errors = {.since = *since,
                      .seenAt = wallTimeAt(status, "/loadBalancer/errors/seenAt").value_or(*since),
                      .percent = intAt(status, "/loadBalancer/errors/percent").value_or(0)};
    }
    out.migration = {.job = textAt(status, "/migration/job"),
                     .retries = intAt(status, "/migration/retries").value_or(0),
                     .lastLogLines = textsAt(status, "/migration/lastLogLines")};
    const auto keep = [&](const char* pointer, Json& copy) {
        if (const auto* part = base::at(status, pointer)) {
            copy = *part;
        }
    };
    keep("/migration/guard", out.migration.guard);
    keep("/canary", out.canary);
    keep("/bucket", out.bucket);
    keep("/copy", out.copy);
    keep("/web/scaling", out.scaling);
    for (const auto& item : arrayAt(status, "/workers/unattended")) {
        if (const auto since = wallTimeAt(item, "/since")) {
            out.unattended[textAt(item, "/name")] = {
                .since = *since, .messages = intAt(item, "/messages").value_or(0)};
        }
    }
    out.hadJobs = intAt(status, "/jobs/scheduled") > 0 || intAt(status, "/jobs/finishing") > 0;
    for (const auto& warning : arrayAt(status, "/warnings")) {
        out.warnings.push_back(textAt(warning, "/message"));
    }
    return out;
}

}  // namespace api
