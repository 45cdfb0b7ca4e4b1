#include "plan/pooler/findings.h"

#include <algorithm>
#include <string>

#include "plan/common/children.h"
#include "plan/common/polls.h"
#include "plan/common/rollout.h"
#include "plan/database/bundle.h"
#include "plan/pooler/binding.h"
#include "plan/pooler/pods.h"
#include "plan/silent_pods.h"

namespace plan {
namespace {

constexpr const char* kPoolerFindingsPoll = "pooler/findings";

// Separated by commas.
std::string poolersReporting(const char* finding, const Observed& observed) {
    std::string out;
    for (const auto& [pod, answer] : answersTo(observed, kPoolerFindingsPoll)) {
        const auto body = base::parseJson(answer->body);
        if (body && base::boolAt(*body, finding) == true) {
            out += (out.empty() ? "" : ", ") + pod;
        }
    }
    return out;
}

void addPoolerFaults(const Observed& observed, std::vector<Warning>& out) {
    if (const auto pods = poolersReporting("/hung", observed); !pods.empty()) {
        out.push_back({.reason = "PoolerHung",
                       .message = "PgBouncer hangs in " + pods +
                                  " and is being replaced: delete the pod if this lasts"});
    }
    if (const auto pods = poolersReporting("/replaced", observed); !pods.empty()) {
        out.push_back({.reason = "PoolerHung",
                       .message = "PgBouncer hung in " + pods +
                                  " and was replaced in the last ten minutes, which closed its "
                                  "connections: check the pod's log and node if this recurs"});
    }
    if (const auto pods = poolersReporting("/cutOff", observed); !pods.empty()) {
        out.push_back({.reason = "PoolerCutOff",
                       .message = pods +
                                  " cannot reach the primary, although another pooler pod can: "
                                  "check the network of its node, or delete the pod"});
    }
}

void addPoolerClients(const Observed& observed, std::vector<Warning>& out) {
    if (const auto pods = poolersReporting("/nearlyFull", observed); !pods.empty()) {
        out.push_back({.reason = "PoolerClientsNearLimit",
                       .message = "80 % or more of the client connections of " +
                                  pods.substr(0, pods.find(',')) +
                                  " were in use in the last minute: raise "
                                  "`database.pooler.maxClientConnections`"});
    }
    if (const auto pods = poolersReporting("/disconnectedClients", observed); !pods.empty()) {
        out.push_back({.reason = "ClientsDisconnected",
                       .message = pods +
                                  " disconnected JDBC clients in the last ten minutes, because the "
                                  "columns of their prepared statements may have changed: give a "
                                  "program that does not reconnect DATABASE_DIRECT_URL"});
    }
}

void addPooledSessionState(const api::ScalableApp& app, const Observed& observed,
                           std::vector<Warning>& out) {
    // Shards need transaction pooling.
    const bool sharded = app.database && app.database->sharding;
    const auto cure = std::string(": give those clients DATABASE_DIRECT_URL") +
                      (sharded ? "" : ", or set `database.pooler.mode: Session`");
    if (!poolersReporting("/advisoryLocks", observed).empty()) {
        out.push_back({.reason = "PooledSessionState",
                       .message = "clients took session-level advisory locks through the pooler "
                                  "in the last hour, where two clients can hold the same lock" +
                                  cure});
    }
    if (!poolersReporting("/listen", observed).empty()) {
        out.push_back({.reason = "PooledSessionState",
                       .message = "clients used LISTEN through the pooler in the last hour, where "
                                  "they miss notifications" +
                                  cure});
    }
}

// A pod that does not know yet reports null.
bool anyPoolerIsUnprotected(const Observed& observed) {
    return std::ranges::any_of(answersTo(observed, kPoolerFindingsPoll), [](const auto& entry) {
        const auto body = base::parseJson(entry.second->body);
        return entry.second->status == 200 && body &&
               base::boolAt(*body, "/protectsStatements") == false;
    });
}

Warning lostStatementsWarning(bool isProtected) {
    return {.reason = "PooledSessionState",
            .message =
                std::string("a driver prepared and executed statements in two transactions in the "
                            "last hour, ") +
                (isProtected ? "which fails through the pooler with \"unnamed prepared statement "
                               "does not exist\": "
                             : "so it can run other clients' statements through the pooler: ") +
                kDriverSettings +
                (isProtected ? "" : "; then set `database.pooler.statementProtection: Enabled`")};
}

void addStatementProtection(const api::ScalableApp& app, const Observed& observed,
                            TierState& state) {
    if (!app.database || !app.database->pooler ||
        app.database->pooler->mode != api::kTransactionMode) {
        return;
    }
    const bool wanted = wantsStatementProtection(app, *app.database->pooler, observed);
    const bool off = !wanted || anyPoolerIsUnprotected(observed);
    if (off) {
        state.summary["statementProtection"] = "Disabled";
    } else {
        state.summary["statementProtection"] =
            poolersReporting("/protectsStatements", observed).empty() ? "Unconfirmed" : "Enabled";
    }
    if (wanted && off) {
        state.warnings.push_back(
            {.reason = "StatementsUnprotected",
             .message =
                 "the pooler's statement protection is off, because pods have earlier settings: "
                 "if this outlasts their rollout, run `kubectl scalableapp restart " +
                 app.name + " --tier pooler`"});
    }
    if (anyMemberLostStatements(app, observed)) {
        state.warnings.push_back(lostStatementsWarning(!off));
    }
}

}  // namespace

std::vector<PodRequest> poolerPolls(const api::ScalableApp& /*app*/, const Observed& observed) {
    auto pods = childrenOf(observed, kPoolerTier);
    std::erase_if(pods, [](const base::Json* pod) {
        return base::viewAt(*pod, "/status/phase") != "Running" ||
               base::at(*pod, "/metadata/deletionTimestamp") != nullptr;
    });
    return pollEach(
        pods,
        {.id = kPoolerFindingsPoll, .port = kPatroniPort, .path = "/findings", .reusable = true});
}

bool poolerIsFull(const Observed& observed) {
    return !poolersReporting("/full", observed).empty();
}

void addPoolerFindings(const api::ScalableApp& app, const Observed& observed, TierState& state) {
    addPoolerFaults(observed, state.warnings);
    addPoolerClients(observed, state.warnings);
    addPooledSessionState(app, observed, state.warnings);
    addStatementProtection(app, observed, state);
    warnOfSilentPods(readyPodsOf(childrenOf(observed, kPoolerTier)), kPoolerFindingsPoll, observed,
                     state);
}

}  // namespace plan
