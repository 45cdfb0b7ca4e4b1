#include "plan/web/hold.h"

#include <algorithm>
#include <array>

#include "api/condition.h"
#include "api/object.h"
#include "plan/common/children.h"
#include "plan/common/names.h"
#include "plan/common/polls.h"
#include "plan/common/rollout.h"
#include "plan/database/bundle.h"
#include "plan/loadbalancer/load_report.h"
#include "plan/pooler/binding.h"
#include "plan/release/migrated.h"

namespace plan {
namespace {

using api::ScalingHold;

constexpr const char* kWaitsPoll = "web/waits";

// Sums the number at the JSON pointer `pointer` over the responses of all database and pooler pods.
int64_t waitingFor(const char* pointer, const Observed& observed) {
    constexpr int64_t kMostOfOnePod = 1'000'000;
    int64_t out = 0;
    for (const auto& [pod, answer] : answersTo(observed, kWaitsPoll)) {
        if (const auto body = base::parseJson(answer->body)) {
            out += std::clamp<int64_t>(base::intAt(*body, pointer).value_or(0), 0, kMostOfOnePod);
        }
    }
    return out;
}

// Returns whether `child` is a ready PostgreSQL pod. The owner must be a StatefulSet, because the
// database tiers also have pods of Jobs.
bool isReadyMember(const base::Json& child) {
    const auto tier = tierOf(child);
    return (tier == kDatabaseTier || tier.starts_with(kShardingTier)) &&
           api::controllerOf(child).kind == "StatefulSet" && !readyPodsOf({&child}).empty();
}

std::optional<ScalingHold> serverThatIsDown(const api::ScalableApp& app) {
    struct Server {
        const char* condition;
        const char* tier;
        const char* reason;
    };
    constexpr std::array kServers{Server{kDatabaseCondition, kDatabaseTier, "DatabaseNotServing"},
                                  Server{"PoolerReady", kPoolerTier, "PoolerNotServing"},
                                  Server{"CacheReady", "cache", "CacheNotServing"}};
    for (const auto& server : kServers) {
        const auto* condition = api::findCondition(app.status.conditions, server.condition);
        if (condition != nullptr && condition->status == api::kFalse) {
            return ScalingHold{
                server.tier, server.reason,
                std::string("it is not serving; the condition ") + server.condition + " says why"};
        }
    }
    return std::nullopt;
}

bool anyBreakerIsOpen(const Observed& observed) {
    return std::ranges::any_of(answersTo(observed, kLoadPoll), [](const auto& answer) {
        const auto report = loadReportIn(*answer.second);
        return report && report->breakerOpen;
    });
}

}  // namespace

std::vector<PodRequest> holdPolls(const api::ScalableApp& app, const Observed& observed) {
    if (!app.database) {
        return {};
    }
    auto pods = readyPodsOf(childrenOf(observed, kPoolerTier));
    for (const auto& child : observed.children) {
        if (isReadyMember(child)) {
            pods.push_back(&child);
        }
    }
    return pollEach(pods, {.id = kWaitsPoll,
                           .port = kPatroniPort,
                           .path = "/waits",
                           .within = std::chrono::seconds(1),
                           .every = std::chrono::minutes(5),
                           .digest = ignoreBody});
}

std::optional<ScalingHold> scalingHold(const api::ScalableApp& app, const Observed& observed,
                                       int64_t webPods) {
    if (auto hold = serverThatIsDown(app)) {
        return hold;
    }
    if (unfinishedMigration(observed) != nullptr) {
        return ScalingHold{kMigrationTier, "MigrationRunning", "it is still running"};
    }
    // Used-up connection slots block scaling only if there is no pooler. A pooler keeps its
    // database connections regardless of the number of web pods.
    if (databaseSlotsAreFull(app, observed) && !app.database->pooler) {
        return ScalingHold{
            kDatabaseTier, "TooManyConnections",
            std::string("every connection slot is taken; ") + kMoreConnectionsRemedy};
    }
    const auto advise = "`kubectl scalableapp advise " + app.name + " -n " + app.namespace_ + "`";
    // The threshold is one waiting session per web pod, so that a little background work does not
    // keep a large tier from growing.
    if (waitingFor("/lockWaits", observed) >= webPods) {
        return ScalingHold{kDatabaseTier, "LockWaits",
                           "sessions wait for locks; " + advise + " shows who holds them"};
    }
    // Block scaling only if at least a tenth of the clients wait. In a large tier a few always do.
    if (const auto waiting = waitingFor("/clientsWaiting", observed);
        waiting > 0 && waiting * 10 >= waitingFor("/clients", observed)) {
        const bool hasShards = app.database && app.database->sharding;
        return ScalingHold{kDatabaseTier, "ClientsWaitAtPooler",
                           "clients wait at the pooler for a connection; " + advise +
                               " shows the slowest statements, and whether to " +
                               (hasShards ? "raise `max_connections` for the shards' pools"
                                          : "change `database.pooler.poolSize` or `mode`")};
    }
    if (anyBreakerIsOpen(observed)) {
        return ScalingHold{kBalancerTier, "CircuitOpen",
                           "the circuit breaker is open; see what the web pods log"};
    }
    return std::nullopt;
}

}  // namespace plan
