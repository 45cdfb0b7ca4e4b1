#include "plan/database/warnings.h"

#include <algorithm>
#include <string>

#include "plan/database/names.h"

namespace plan {
namespace {

std::string overriddenText(const api::ScalableApp& app, const std::string& pod,
                           const std::string& parameter) {
    return "ALTER SYSTEM has set " + parameter + " on " + pod +
           ", so the operator's value is not in force: kubectl -n " + app.namespace_ + " exec " +
           pod + " -c postgres -- psql -c 'ALTER SYSTEM RESET " + parameter +
           "' -c 'SELECT pg_reload_conf()'";
}

// ALTER SYSTEM writes a file of one member, which PostgreSQL reads after Patroni's.
void warnOfAlterSystem(const api::ScalableApp& app, const DatabaseCluster& cluster,
                       TierState& out) {
    constexpr size_t kLongestParameter = 63;
    for (const auto& member : cluster.members) {
        const auto& names = member.tags.overridden;
        const auto name = names.empty() ? "" : lineOf(names.front(), kLongestParameter);
        if (name.empty() ||
            name.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789_.") != std::string::npos) {
            continue;
        }
        out.warnings.push_back(
            {.reason = "ParameterOverridden", .message = overriddenText(app, member.name, name)});
    }
}

// The API server refuses these names in new entries.
void warnOfReservedNames(const api::Database& database, TierState& out) {
    for (const auto& one : database.objects.databases) {
        if (one.name == "pgbouncer" || one.name.ends_with("_ro")) {
            out.warnings.push_back(
                {.reason = "ReservedName",
                 .message = "the database " + one.name +
                            " has a name that the pooler reserves, so it may be unreachable with "
                            "`cluster`: move its data to an entry of `database.databases` with "
                            "another name"});
        }
    }
}

void warnOfOpenRegion(const api::ScalableApp& app, TierState& out) {
    const auto* peer = api::peerOf(app.geo);
    if (!app.geo || !app.database || peer == nullptr) {
        return;
    }
    const auto& service = app.geo->service;
    if (service.type != "ClusterIP" && !(app.database->tls && app.database->tls->required)) {
        out.warnings.push_back({.reason = "DatabaseExposed",
                                .message = "`geo.service` opens the database to clients without "
                                           "TLS: set `database.tls.required`"});
    }
    if (std::ranges::any_of(service.sourceRanges,
                            [](const std::string& range) { return range.ends_with("/0"); })) {
        out.warnings.push_back({.reason = "DatabaseExposed",
                                .message = "`geo.service.sourceRanges` admits every address: list "
                                           "only those of the other region"});
    }
    if (peer->web.starts_with("http:")) {
        out.warnings.push_back({.reason = "ForwardedInClearText",
                                .message = "requests are forwarded to " + peer->name +
                                           " with their cookies and without TLS: use an https URL "
                                           "in `geo.regions[].web`"});
    }
}

void warnOfImage(const DatabaseCluster& cluster, TierState& out) {
    constexpr int64_t kNewestTestedMajor = 18;
    constexpr size_t kLongestProgress = 300;
    const auto* primary = cluster.primary();
    if (primary == nullptr) {
        return;
    }
    if (const auto major = primary->tags.major.value_or(0); major > kNewestTestedMajor) {
        out.warnings.push_back({.reason = "UntestedVersion",
                                .message = "PostgreSQL " + std::to_string(major) +
                                           " is newer than " + std::to_string(kNewestTestedMajor) +
                                           ", the newest that this operator was tested with: try "
                                           "backups, imports and shard moves before you rely on "
                                           "them"});
    }
    if (const auto step = lineOf(primary->tags.reindex, kLongestProgress); !step.empty()) {
        out.warnings.push_back(
            {.reason = "Reindexing",
             .message = "the image sorts text differently, and lookups may miss rows until the "
                        "indexes are rebuilt: " +
                        step});
    }
}

void warnOfAvoidedMembers(const DatabaseCluster& cluster, TierState& out) {
    constexpr size_t kLongestTagWord = 63;
    const auto* primary = cluster.primary();
    if (primary == nullptr) {
        return;
    }
    if (const auto& last = primary->tags.steppedDown) {
        out.warnings.push_back(
            {.reason = "PrimarySteppedDown",
             .message = lineOf(last->member, kLongestTagWord) + " stepped down as primary (" +
                        lineOf(last->reason, kLongestTagWord) +
                        "), and no other primary will for 10 minutes: check its volume and node"});
    }
    if (const auto* slow = cluster.find(primary->tags.slowStandby)) {
        out.warnings.push_back(
            {.reason = "StandbySlow",
             .message = slow->name +
                        " confirms commits much later than another standby, which is "
                        "preferred as the synchronous one: check its volume and network"});
    }
}

}  // namespace

void reportWarnings(const Cluster& db, const DatabaseCluster& cluster, TierState& out) {
    warnOfAlterSystem(db.app, cluster, out);
    warnOfImage(cluster, out);
    warnOfAvoidedMembers(cluster, out);
    if (db.number == 0) {
        warnOfReservedNames(db.spec, out);
        warnOfOpenRegion(db.app, out);
    }
}

}  // namespace plan
