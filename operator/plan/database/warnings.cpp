#include "plan/database/warnings.h"

#include <algorithm>
#include <chrono>
#include <string>

#include "plan/common/requeue.h"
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

// Warns of parameters that ALTER SYSTEM overrides. That command writes a file on one member, which
// PostgreSQL reads after Patroni's configuration.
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

// Warns of existing databases with names that the pooler reserves. The API server refuses these
// names only in new entries.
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
             .message = "the image sorts text differently or the CPU architecture has changed, and "
                        "lookups may miss rows until the indexes are rebuilt: " +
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
                        "), and no other primary will for 10 minutes: check its volume and node",
             .pod = lineOf(last->member, kLongestTagWord)});
    }
    if (const auto* slow = cluster.find(primary->tags.slowStandby)) {
        out.warnings.push_back(
            {.reason = "StandbySlow",
             .message = slow->name +
                        " confirms commits much later than another standby, which is "
                        "preferred as the synchronous one: check its volume and network"});
    }
}

// Warns of a certificate that is invalid or expires soon. The members keep using such a
// certificate, because clients that skip verification can still connect.
void warnOfCertificateDates(const api::Database& database, const DatabaseCluster& cluster,
                            base::WallTime now, TierState& out) {
    constexpr std::chrono::days kNotice{14};
    const auto* primary = cluster.primary();
    if (!database.tls || primary == nullptr || !primary->tags.certificate) {
        return;
    }
    // The time is clamped, because the clock cannot hold the year 9999, which stands for no expiry.
    const auto timeOf = [](int64_t seconds) {
        constexpr int64_t kYear2200 = 7'258'118'400;
        return base::WallTime(std::chrono::seconds(std::clamp<int64_t>(seconds, 0, kYear2200)));
    };
    const auto begin = timeOf(primary->tags.certificate->notBefore);
    const auto end = timeOf(primary->tags.certificate->notAfter);
    const auto subject = "the certificate in the Secret " + database.tls->secretName;
    const std::string effect = ", so clients that verify it cannot connect: replace it";
    if (now >= end) {
        out.warnings.push_back(
            {.reason = "CertificateNotValid",
             .message = subject + " expired at " + base::formatTime(end) + effect});
    } else if (now < begin) {
        out.warnings.push_back(
            {.reason = "CertificateNotValid",
             .message = subject + " is not valid before " + base::formatTime(begin) + effect});
    } else if (now >= end - kNotice) {
        out.warnings.push_back(
            {.reason = "CertificateExpiring",
             .message = subject + " expires at " + base::formatTime(end) + ": renew it"});
    }
    for (const auto change : {begin, end - kNotice, end}) {
        if (now < change) {
            sooner(out.requeueAfter, untilAfter(std::min(change, now + kNotice), now));
        }
    }
}

}  // namespace

void reportWarnings(const Cluster& db, const DatabaseCluster& cluster, base::WallTime now,
                    TierState& out) {
    warnOfAlterSystem(db.app, cluster, out);
    warnOfImage(cluster, out);
    warnOfAvoidedMembers(cluster, out);
    if (db.number == 0) {
        warnOfCertificateDates(db.spec, cluster, now, out);
        warnOfReservedNames(db.spec, out);
        warnOfOpenRegion(db.app, out);
    }
}

}  // namespace plan
