#include "plan/database/patroni.h"

#include <algorithm>
#include <cstdlib>
#include <set>

#include "api/labels.h"
#include "base/text.h"
#include "plan/database/names.h"

namespace plan {
namespace {

using api::Durability;
using base::Json;

constexpr int64_t kMostFailoverLagBytes = 1 << 20;
constexpr size_t kLongestPatroniMessage = 160;
constexpr const char* kRegionClaim = "scalableapp.region";  // written by the members themselves

std::string megabytes(int64_t count) {
    return std::to_string(count) + "MB";
}

Json postgresParameters(const api::Database& database) {
    // What is kept for a standby that is away must leave room for the data.
    int64_t quarterOfVolume = database.storage.sizeGiB * 1024 / 4;
    Json out{{"hot_standby", "on"},
             {"wal_level", "replica"},
             {"wal_log_hints", "on"},
             {"max_connections", "100"},
             {"max_wal_senders", "10"},
             {"max_replication_slots", "10"},
             {"max_wal_size", megabytes(quarterOfVolume / 2)},
             {"max_slot_wal_keep_size", megabytes(quarterOfVolume)},
             {"wal_keep_size", "128MB"},
             // A member that is gone is noticed within 5 s: commits wait for it that long.
             {"wal_sender_timeout", "5s"},
             {"wal_receiver_timeout", "5s"},
             {"wal_receiver_status_interval", "1s"},
             // These reach every client. One on a lost node releases its locks after 30 s. There
             // is no tcp_user_timeout, because Linux also applies it to a client that reads slowly.
             {"tcp_keepalives_idle", "10"},
             {"tcp_keepalives_interval", "5"},
             {"tcp_keepalives_count", "4"},
             // With the default of 5 s commits wait that long when a standby asks too early.
             {"wal_retrieve_retry_interval", "200ms"},
             {"log_line_prefix", "%m db=%d user=%u client=%h [%p] "},
             // Bound values are often personal data.
             {"log_parameter_max_length", "0"}};
    if (durabilityOf(database) == Durability::Asynchronous) {
        out["synchronous_commit"] = "local";
    }
    for (const auto& parameter : database.parameters) {
        out[parameter.name] = parameter.value;
    }
    return out;
}

// Nobody is a superuser over the network.
Json accessRules() {
    return Json::array({"local all postgres peer", "local all all scram-sha-256",
                        "host replication replicator all scram-sha-256",
                        "host postgres rewind all scram-sha-256", "host all postgres all reject",
                        "host all replicator all reject", "host all all all scram-sha-256"});
}

Json initdbOptions(const std::string& locale) {
    // The C library's names have an underscore or an encoding, apart from these two.
    const bool icu =
        locale != "C" && locale != "POSIX" && locale.find_first_of("_.") == std::string::npos;
    Json out = Json::array({"data-checksums",
                            {{"encoding", "UTF8"}},
                            {{"locale", icu ? api::kDefaultLocale : locale}},
                            {{"auth-local", "peer"}},
                            {{"auth-host", "scram-sha-256"}}});
    if (icu) {
        out.push_back({{"locale-provider", "icu"}});
        out.push_back({{"icu-locale", locale}});
    }
    return out;
}

void addDifference(const Json& present, const Json& wanted, Json& patch) {
    for (const auto& [name, value] : wanted.items()) {
        auto there = present.find(name);
        if (value.is_object() && there != present.end() && there->is_object()) {
            Json below = Json::object();
            addDifference(*there, value, below);
            if (!below.empty()) {
                patch[name] = std::move(below);
            }
        } else if (there == present.end() || !base::sameJson(*there, value)) {
            patch[name] = value;
        }
    }
}

// Patroni gives each pending parameter as {"old_value": "100", "new_value": "50"}.
bool onlyLowersLimits(const Json& member) {
    static const std::set<std::string> kLimits{"max_connections", "max_locks_per_transaction",
                                               "max_prepared_transactions", "max_worker_processes"};
    const auto* pending = base::at(member, "/pending_restart_reason");
    if (pending == nullptr || pending->empty()) {
        return false;
    }
    for (const auto& [name, change] : pending->items()) {
        if (!kLimits.contains(name) ||
            std::strtoll(base::textAt(change, "/new_value").c_str(), nullptr, 10) >=
                std::strtoll(base::textAt(change, "/old_value").c_str(), nullptr, 10)) {
            return false;
        }
    }
    return true;
}

contract::Tags tagsOf(const Json& member) {
    constexpr size_t kLongestPath = 253;  // that the CRD takes
    const auto* tags = base::at(member, "/tags");
    auto out = tags == nullptr ? contract::Tags{} : contract::fromJson<contract::Tags>(*tags);
    out.waiting = lineOf(out.waiting, kLongestPatroniMessage);
    if (auto& wal = out.divergedWal) {
        wal->path = base::cutUtf8(wal->path, kLongestPath);
        wal->bytes = std::max<int64_t>(wal->bytes, 0);
        wal->keptBytes = std::max<int64_t>(wal->keptBytes, 0);
    }
    return out;
}

void readStandbyCluster(DatabaseCluster& cluster) {
    auto& members = cluster.members;
    cluster.follows =
        std::ranges::find(members, "standby_leader", &DatabaseMember::role) != members.end();
    if (!cluster.follows) {
        return;
    }
    for (auto& member : members) {
        if (member.role == "standby_leader") {
            member.role = "leader";
            if (member.state == "streaming" || member.state == "in archive recovery") {
                member.state = "running";
            }
        } else if (member.streams()) {
            member.role = "sync_standby";
        }
    }
}

}  // namespace

Durability durabilityOf(const api::Database& database) {
    if (database.replicas == 0) {
        return Durability::Asynchronous;
    }
    // A single standby that is lost would stop every write until it is back.
    return database.durability.value_or(database.replicas == 1 ? Durability::PreferSynchronous
                                                               : Durability::Synchronous);
}

Json patroniSettings(const api::Database& database) {
    auto durability = durabilityOf(database);
    bool asynchronous = durability == Durability::Asynchronous;
    return {
        {"ttl", 10},  // without a sign of life for so long, the primary's place is free
        {"loop_wait", 1},
        {"retry_timeout", 3},
        // Without an API server the primary goes on as long as it reaches every member.
        {"failsafe_mode", true},
        // One standby by name has every write, and it alone may take over: no quorum of several,
        // one of which may confirm writes of a primary that has been replaced. It is on even where
        // commits do not wait (synchronous_commit): Patroni names only a standby that streams and
        // has caught up, so a broken one is never promoted.
        {"synchronous_mode", true},
        {"synchronous_mode_strict", durability == Durability::Synchronous},
        {"synchronous_node_count", 1},
        // A primary that crashed hands over instead of recovering first.
        {"primary_start_timeout", 0},
        // Killing a primary that still sends its last WAL would lose asynchronous commits.
        {"primary_stop_timeout", asynchronous ? 0 : 10},
        // Counted from the position that the primary published last, at most a second before it
        // died. Where commits wait, the named standby has all that was acknowledged at any lag.
        {"maximum_lag_on_failover", asynchronous ? kMostFailoverLagBytes : 1073741824},
        {"check_timeline", true},
        {"member_slots_ttl", "30min"},
        // The history shares the 256 KiB of one object's annotations with these settings. Only its
        // last entry decides anything: rewinds and restores read PostgreSQL's own files.
        {"max_timelines_history", 100},
        {"postgresql",
         {{"use_slots", true},
          {"use_pg_rewind", true},
          {"parameters", postgresParameters(database)},
          {"pg_hba", accessRules()}}}};
}

Json patroniFile(const Cluster& db) {
    return {
        {"scope", db.writeName()},
        {"log", {{"level", "INFO"}, {"deduplicate_heartbeat_logs", true}}},
        // The lock of the primary is the Endpoints object of the Service that writes go to: they
        // cannot disagree.
        {"kubernetes",
         {{"namespace", db.app.namespace_},
          {"use_endpoints", true},
          {"labels", Json::object()},
          {"scope_label", kPatroniLabel},
          {"role_label", api::kRoleLabel},
          {"leader_label_value", "primary"},
          {"follower_label_value", "replica"},
          {"ports", Json::array({{{"name", "postgresql"}, {"port", kPostgresPort}}})}}},
        {"restapi", {{"listen", "*:" + std::to_string(kPatroniPort)}}},
        {"bootstrap",
         {{"initdb", initdbOptions(db.spec.locale)},
          {"post_bootstrap", "/patroni/bin/python3 -I /patroni/lib/create_database.py"}}},
        {"postgresql",
         {{"listen", "*:" + std::to_string(kPostgresPort)},
          {"data_dir", kDataDirectory},
          {"pgpass", "/tmp/pgpass"},
          {"use_unix_socket", true},
          // A standby that cannot follow any more begins anew instead of waiting for somebody.
          {"remove_data_directory_on_rewind_failure", true},
          {"remove_data_directory_on_diverged_timelines", true},
          {"basebackup", Json::array({{{"checkpoint", "fast"}}})},
          {"parameters", {{"unix_socket_directories", kSocketDirectory}}}}}};
}

bool commitsWait(const Json& settings) {
    return base::textAt(settings, "/postgresql/parameters/synchronous_commit") != "local";
}

// A parameter that is asked for no longer gets its default again.
Json settingsPatch(const Json& present, const Json& wanted) {
    Json out = Json::object();
    addDifference(present, wanted, out);
    const char* parameters = "/postgresql/parameters";
    const auto* asked = base::at(wanted, parameters);
    const auto* there = base::at(present, parameters);
    if (asked != nullptr && there != nullptr) {
        for (const auto& [name, value] : there->items()) {
            if (!asked->contains(name) && name != kRegionClaim) {
                out["postgresql"]["parameters"][name] = nullptr;
            }
        }
    }
    return out;
}

const DatabaseMember* DatabaseCluster::find(const std::string& name) const {
    auto found = std::find_if(members.begin(), members.end(),
                              [&](const DatabaseMember& member) { return member.name == name; });
    return found == members.end() ? nullptr : &*found;
}

const DatabaseMember* DatabaseCluster::primary() const {
    auto found = std::find_if(members.begin(), members.end(), [](const DatabaseMember& member) {
        return member.role == "leader" && member.state == "running";
    });
    return found == members.end() ? nullptr : &*found;
}

bool DatabaseCluster::hasLeader() const {
    return std::ranges::find(members, "leader", &DatabaseMember::role) != members.end();
}

const DatabaseMember* DatabaseCluster::synchronous() const {
    auto found = std::ranges::find_if(members, &DatabaseMember::isSynchronous);
    return found == members.end() ? nullptr : &*found;
}

int64_t coarseLagMiB(int64_t bytes) {
    constexpr int64_t kMiB = int64_t{1} << 20;
    int64_t step = 64;
    if (bytes < step * kMiB) {
        return 0;
    }
    while (step * 4 <= bytes / kMiB) {
        step *= 4;
    }
    return step;
}

std::string lineOf(const std::string& text, size_t longest) {
    return base::cutUtf8(base::oneLine(text), longest);
}

DatabaseCluster clusterFrom(const std::string& body) {
    DatabaseCluster out;
    auto answer = base::parseJson(body);
    if (!answer) {
        return out;
    }
    for (const auto& member : base::arrayAt(*answer, "/members")) {
        out.members.push_back(
            {.name = base::textAt(member, "/name"),
             .role = base::textAt(member, "/role"),
             .state = base::textAt(member, "/state"),
             .timeline = base::intAt(member, "/timeline").value_or(0),
             .lagBytes = base::intAt(member, "/replay_lag").value_or(-1),
             .restartPending = base::boolAt(member, "/pending_restart").value_or(false),
             .onlyLowersLimits = onlyLowersLimits(member),
             .tags = tagsOf(member)});
        // Patroni reports `streaming` for a moment at each of its attempts to connect.
        if (auto& added = out.members.back(); added.tags.stalled && added.state == "streaming") {
            added.state = "running";
        }
    }
    readStandbyCluster(out);
    return out;
}

}  // namespace plan
