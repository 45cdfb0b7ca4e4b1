// The configuration of Patroni, which runs PostgreSQL in each member, and the parsing of its
// answers.
//
// The settings that all members share are read from patroni.yml only once, by the first primary.
// The operator sends later changes to the primary.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "base/json.h"
#include "plan/database/cluster.h"
#include "plan/database/contract.h"

namespace plan {

// Returns the durability in the spec, or the default that the number of standbys allows.
api::Durability durabilityOf(const api::Database& database);

// Returns each member's patroni.yml, without passwords and without `bootstrap.dcs` (settings.h).
base::Json patroniFile(const Cluster& db);

// Returns the shared settings that do not depend on when the database was created. settings.h adds
// the rest.
base::Json patroniSettings(const api::Database& database);

// Whether these settings make a commit wait for Patroni's synchronous standby.
bool commitsWait(const base::Json& settings);

// Returns the patch that turns the present settings into the wanted ones. It is empty if they
// agree.
base::Json settingsPatch(const base::Json& present, const base::Json& wanted);

struct DatabaseMember {
    std::string name;   // the name of the member's pod
    std::string role;   // "leader", "sync_standby", "replica"
    std::string state;  // "running", "streaming", "stopped", "starting", ...
    int64_t timeline = 0;
    int64_t lagBytes = -1;  // the replay lag; -1 if unknown
    bool restartPending = false;
    // Whether the pending restart only lowers limits that must not be lower on a standby than on
    // the primary.
    bool onlyLowersLimits = false;
    contract::Tags tags = {};

    // Whether the member is a standby that streams WAL from the primary.
    bool streams() const { return role != "leader" && state == "streaming"; }
    // Whether the member is a standby that may take over. With synchronous commits, it has every
    // acknowledged write.
    bool isSynchronous() const { return role == "sync_standby" && streams(); }
};

struct DatabaseCluster {
    std::vector<DatabaseMember> members;
    // Whether the leader is itself a standby, of another region or without any upstream. The leader
    // then still counts as the primary here, and every streaming standby may take over.
    bool follows = false;

    // Returns the leader, or null if there is none or it is not running.
    const DatabaseMember* primary() const;
    const DatabaseMember* find(const std::string& name) const;
    // Whether a member is the leader, including one that is starting or stopping.
    bool hasLeader() const;
    // Returns the standby that may take over, or null if there is none.
    const DatabaseMember* synchronous() const;
};

// Rounds a lag down to 0, 64, 256, 1024 MiB and so on, so that the status does not change with
// every write.
int64_t coarseLagMiB(int64_t bytes);

// Returns text from a member's tag as one line of at most `longest` bytes, for the status.
std::string lineOf(const std::string& text, size_t longest);

// Parses Patroni's response to GET /cluster. The result has no members if the body is invalid.
DatabaseCluster clusterFrom(const std::string& body);

}  // namespace plan
