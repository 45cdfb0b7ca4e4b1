#include "plan/database/sharding/progress.h"

#include <algorithm>

#include "api/condition.h"
#include "plan/common/region.h"
#include "plan/database/bundle.h"
#include "plan/database/busy.h"
#include "plan/database/observed.h"
#include "plan/database/sharding/bindings.h"
#include "plan/database/sharding/mover.h"
#include "plan/stateful/operation.h"

namespace plan {
namespace {

using api::ScalableApp;
using base::Json;
using std::to_string;

// In the mover's tag, this cluster number marks a shard that is still in the database `app`.
constexpr int64_t kInApp = -1;
constexpr size_t kLongestItem = 63;
constexpr size_t kLongestMessage = 400;
constexpr size_t kMostDatabases = 64;
constexpr size_t kMostKept = 8;

std::optional<int64_t> countIn(const std::map<std::string, int64_t>& counts,
                               const std::string& name) {
    const auto found = counts.find(name);
    return found != counts.end() && found->second >= 0 ? std::optional(found->second)
                                                       : std::nullopt;
}

std::optional<int64_t> validCluster(std::optional<int64_t> number) {
    return number && *number >= 0 && *number < api::kMostClusters ? number : std::nullopt;
}

// Builds the shard map from the mover's tag. A declared database is listed only once the poolers
// can route to it, because listing it changes its binding.
ShardMap mapIn(const ScalableApp& app, const contract::ShardsTag& tag,
               const contract::ShardLoadTag& load, bool routed) {
    ShardMap out;
    for (const auto& place : tag.shards) {
        const int64_t epoch = out.size() < tag.epochs.size() ? tag.epochs[out.size()] : 0;
        out.push_back({.name = shardName(std::ssize(out)),
                       .cluster = place == kInApp ? 0 : validCluster(place),
                       .inApp = place == kInApp,
                       .moves = std::max<int64_t>(epoch, 1) - 1});
    }
    const auto& before = app.remembered.sharding.map;
    const size_t most = out.size() + kMostDatabases;
    for (const auto& [name, cluster] : tag.databases) {
        if ((routed || findShard(before, name) != nullptr || isRouted(app, name)) &&
            out.size() < most && name.size() <= kLongestItem && !isShard(name)) {
            out.push_back({.name = name, .cluster = validCluster(cluster)});
        }
    }
    for (auto& one : out) {
        one.sizeMiB = countIn(load.sizeMiB, one.name);
        one.transactionsPerSecond = countIn(load.rate, one.name);
    }
    return out;
}

Json statusOf(const Shard& shard, std::optional<int64_t> target) {
    Json out{{"name", shard.name}};
    for (const auto& [field, value] :
         {std::pair{"cluster", shard.cluster}, std::pair{"target", target},
          std::pair{"sizeMiB", shard.sizeMiB},
          std::pair{"transactionsPerSecond", shard.transactionsPerSecond}}) {
        if (value) {
            out[field] = *value;
        }
    }
    if (shard.inApp) {
        out["inApp"] = true;
    }
    if (shard.moves > 0) {
        out["moves"] = shard.moves;
    }
    return out;
}

void reportMoves(const ScalableApp& app, const contract::ShardsTag& tag, TierState& out) {
    const auto move = tag.move.value_or(contract::Move{});
    if (const auto to = validCluster(move.to)) {
        out.summary["move"] = {{"name", lineOf(move.name, kLongestItem)},
                               {"to", *to},
                               {"step", lineOf(move.step, kLongestItem)}};
    }
    const auto& before = app.remembered.sharding.lastMove;
    const auto moved = tag.last.value_or(contract::LastMove{});
    if (const auto to = validCluster(moved.cluster)) {
        const auto seconds = std::max<int64_t>(moved.seconds, 0);
        const auto pause = std::max<int64_t>(moved.pauseMilliseconds, 0);
        const Json last{{"name", lineOf(moved.name, kLongestItem)},
                        {"to", *to},
                        {"seconds", seconds},
                        {"pauseMilliseconds", pause}};
        out.summary["lastMove"] = last;
        if (before != last) {
            out.events.push_back({.reason = "ShardMoved",
                                  .action = "Move",
                                  .note = "sharding: " + lineOf(moved.name, kLongestItem) +
                                          " moved to cluster " + to_string(*to) + " in " +
                                          to_string(seconds) + " s, with a pause of " +
                                          to_string(pause) + " ms"});
        }
    } else if (!before.is_null()) {
        out.summary["lastMove"] = before;
    }
    for (const auto& kept : tag.kept) {
        if (out.summary["keptCopies"].size() < kMostKept) {
            out.summary["keptCopies"].push_back(
                {{"name", lineOf(kept.name, kLongestItem)},
                 {"cluster", validCluster(kept.cluster).value_or(0)},
                 {"why", lineOf(kept.why, kLongestMessage)}});
        }
    }
}

void reportMoveAsOperation(const ScalableApp& app, const ShardMap& map, base::WallTime now,
                           TierState& out) {
    const auto to = base::intAt(out.summary, "/move/to");
    if (!to) {
        return;
    }
    const auto name = base::textAt(out.summary, "/move/name");
    const auto* shard = findShard(map, name);
    reportObserved(app,
                   {.kind = shard != nullptr && shard->inApp ? "Split" : "Move",
                    .set = databaseName(app, shard == nullptr ? 0 : shard->cluster.value_or(0)),
                    .step = base::textAt(out.summary, "/move/step"),
                    .message = name + " moves to cluster " + to_string(*to)},
                   now, out);
}

ExtraCondition notPlaced(const char* reason, std::string message) {
    return {.type = kPlacedCondition, .reason = reason, .message = std::move(message)};
}

ExtraCondition whileWaiting(const ScalableApp& app, const MoverReport& report,
                            const std::vector<const Shard*>& pending, const std::string& left) {
    if (!writesHere(app)) {
        return notPlaced("WaitingForPrimaryRegion", "shards move in the primary region; " + left);
    }
    if (app.database->sharding->paused) {
        return notPlaced("MovesPaused", "`database.sharding.paused` is true; " + left);
    }
    if (const auto& hold = report.settings.hold; !hold.empty()) {
        return notPlaced(report.heldForOperation ? "WaitingForOperation" : "WaitingForMigration",
                         "no shard moves until " + hold + " is done; " + left);
    }
    if (!report.pausedFor.empty()) {
        return notPlaced("WaitingForOperation",
                         "no shard moves before " + report.pausedFor + "; " + left);
    }
    const auto& next = *pending.front();
    const auto target = countIn(report.settings.target, next.name);
    const auto& accepting = report.settings.accepting;
    if (!target || std::ranges::find(accepting, *target) == accepting.end()) {
        return notPlaced("WaitingForCluster",
                         next.name + " moves when its cluster is ready" +
                             (app.database->backup ? " and has a backup; " : "; ") + left);
    }
    return notPlaced("Moving", next.needsMoveTo(*target)
                                   ? left
                                   : next.name + " moves when every pod uses the pooler for it");
}

ExtraCondition placed(const ScalableApp& app, const MoverReport& report, const Json& summary,
                      std::vector<const Shard*> pending) {
    const auto verb = [&](const char* name) {
        return std::string("kubectl scalableapp shards ") + name + " " + app.name + " -n " +
               app.namespace_;
    };
    if (!report.reported) {
        auto out = notPlaced("MoverSilent", "the primary of cluster 0 has not reported the shards");
        out.unknown = true;
        return out;
    }
    if (auto problem = lineOf(report.tag.problem, kLongestMessage); !problem.empty()) {
        return notPlaced("MoveBlocked", std::move(problem));
    }
    const bool awaitsSplit = !report.tag.split && std::erase_if(pending, [](const Shard* one) {
                                                      return one->inApp;
                                                  }) > 0;
    const auto left = to_string(pending.size()) + " to move";
    if (summary.contains("move")) {
        return notPlaced("Moving", base::textAt(summary, "/move/name") + " to cluster " +
                                       to_string(*base::intAt(summary, "/move/to")) + ": " +
                                       base::textAt(summary, "/move/step") + "; " + left);
    }
    if (!pending.empty()) {
        return whileWaiting(app, report, pending, left);
    }
    if (awaitsSplit) {
        return notPlaced("AwaitingSplit",
                         "every name leads to `app`; when all processes route by key: " +
                             verb("split") + " --yes");
    }
    if (summary.contains("keptCopies")) {
        return notPlaced("CopyKept",
                         "the old copy of " + base::textAt(summary, "/keptCopies/0/name") +
                             " is kept, because " + base::textAt(summary, "/keptCopies/0/why") +
                             "; to drop it: " + verb("discard"));
    }
    if (!report.current || report.tag.oldCopies) {
        return notPlaced("Moving", "waiting for the mover to confirm, and to drop old copies");
    }
    return {.type = kPlacedCondition,
            .value = true,
            .reason = "Placed",
            .message = "every shard is on its cluster"};
}

// Whether the mover has yet to check the shards' schema, which it does before it confirms settings
// without a hold.
bool awaitsCheck(const MoverReport& report) {
    const auto& settings = report.settings;
    return !settings.tables.sharded.empty() && (!report.current || !settings.hold.empty()) &&
           std::ranges::any_of(report.map,
                               [](const Shard& one) { return isShard(one.name) && !one.inApp; });
}

}  // namespace

MoverReport moverReport(const ScalableApp& app, const Observed& observed) {
    MoverReport out{.settings = moverSettings(app, observed), .map = app.remembered.sharding.map};
    const auto db = clusterOf(app);
    const auto busy = busyWith(db, observed, Work::Move);
    out.heldForOperation = busy && busy->what == out.settings.hold;
    out.pausedFor = whatElseHoldsMoves(app, observed);
    const auto tags = primaryTags(db, observed);
    if (!tags || !tags->shards) {
        return out;
    }
    out.reported = true;
    out.tag = *tags->shards;
    const auto count = app.database->sharding->logicalShards;
    if (std::ssize(out.tag.shards) == count) {
        out.current = out.tag.id == out.settings.id;
        out.routed = out.tag.routed == count + std::ssize(out.tag.databases);
        out.map = mapIn(app, out.tag, tags->shardLoad, out.routed);
    }
    return out;
}

void reportShards(const ScalableApp& app, const MoverReport& report, base::WallTime now,
                  TierState& out) {
    const auto targets = targetsOf(*app.database, report.map);
    std::vector<const Shard*> pending;
    for (const auto& one : report.map) {
        const auto target = targets.contains(one.name) ? targets.at(one.name) : 0;
        const bool moves = one.needsMoveTo(target);
        out.summary["shards"].push_back(
            statusOf(one, moves ? std::optional(target) : std::nullopt));
        if (moves) {
            pending.push_back(&one);
        }
    }
    reportMoves(app, report.tag, out);
    reportMoveAsOperation(app, report.map, now, out);
    if (const auto lag = report.tag.sharedLagSeconds) {
        out.summary["copiedTablesLagSeconds"] = std::max<int64_t>(*lag, 0);
    }
    for (const auto& finding : report.tag.findings) {
        out.warnings.push_back({.reason = lineOf(finding.reason, kLongestItem),
                                .message = lineOf(finding.message, kLongestMessage)});
    }
    const bool holdsData = std::ranges::any_of(report.map, [](const Shard& one) {
        return one.cluster && (isShard(one.name) ? !one.inApp : one.cluster != 0);
    });
    if (holdsData || out.summary.contains("move") || report.tag.split) {
        out.summary["holdsData"] = true;
    }
    if (awaitsCheck(report)) {
        out.summary["checking"] = true;
    }
    auto condition = placed(app, report, out.summary, std::move(pending));
    const auto* before = api::findCondition(app.conditions, kPlacedCondition);
    const bool wrong =
        (condition.reason == "MoveBlocked" && report.routed) || condition.reason == "CopyKept";
    if (wrong && (before == nullptr || before->reason != condition.reason)) {
        out.events.push_back({.warning = true,
                              .reason = condition.reason,
                              .action = "Move",
                              .note = "sharding: " + condition.message});
    }
    out.conditions.push_back(std::move(condition));
}

}  // namespace plan
