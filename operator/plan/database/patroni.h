// Patroni, which runs PostgreSQL in each member: what it is told, and what it answers.
//
//   Json file = plan::patroniFile(db);       // patroni.yml of each member, without any password
//   auto cluster = plan::clusterFrom(answer.body);
//   if (const auto* primary = cluster.primary()) { ... primary->timeline }
//
// What members agree on (PatroniSettings) is read from that file once, by the first primary; later
// changes are sent to it. Thread safety: pure functions.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "base/json.h"
#include "plan/database/cluster.h"
#include "plan/database/contract.h"

namespace plan {

// As it was asked for, or what the number of standbys allows.
api::Durability durabilityOf(const api::Database& database);

// Without `bootstrap.dcs`, the first settings (settings.h).
base::Json patroniFile(const Cluster& db);

// What all members agree on, whenever the database was created. settings.h adds the rest.
base::Json patroniSettings(const api::Database& database);

// Whether these settings make a commit wait for the standby that Patroni calls synchronous.
bool commitsWait(const base::Json& settings);

// What to send so that the present settings become the wanted ones; empty: nothing.
base::Json settingsPatch(const base::Json& present, const base::Json& wanted);

struct DatabaseMember {
    std::string name;   // of its pod
    std::string role;   // "leader", "sync_standby", "replica"
    std::string state;  // "running", "streaming", "stopped", "starting", ...
    int64_t timeline = 0;
    int64_t lagBytes = -1;  // of replaying; -1: not known
    bool restartPending = false;
    // The pending restart only lowers limits that a standby may not have below the primary's.
    bool onlyLowersLimits = false;
    contract::Tags tags = {};

    // A standby that follows the primary.
    bool streams() const { return role != "leader" && state == "streaming"; }
    // A standby that may take over. If commits wait, it has every acknowledged write.
    bool isSynchronous() const { return role == "sync_standby" && streams(); }
};

struct DatabaseCluster {
    std::vector<DatabaseMember> members;
    // Its leader is a standby of another region, or of nobody. It still counts as the primary here,
    // and every standby that streams as one that may take over.
    bool follows = false;

    // Null: there is none, or it does not run.
    const DatabaseMember* primary() const;
    const DatabaseMember* find(const std::string& name) const;
    // Also true while the leader starts or stops.
    bool hasLeader() const;
    // The standby that may take over; null: none.
    const DatabaseMember* synchronous() const;
};

// 0 below 64 MiB, then in steps of four, so that the status does not change with every write.
int64_t coarseLagMiB(int64_t bytes);

// Text of a member's tag, as one line that fits the bounds of the status.
std::string lineOf(const std::string& text, size_t longest);

// Of what GET /cluster says; no members where it is something else.
DatabaseCluster clusterFrom(const std::string& body);

}  // namespace plan
