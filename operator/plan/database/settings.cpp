#include "plan/database/settings.h"

#include <algorithm>
#include <sstream>

#include "base/quantity.h"
#include "plan/backup/repository.h"
#include "plan/database/declared.h"
#include "plan/database/import.h"
#include "plan/database/pods.h"
#include "plan/database/regions/settings.h"
#include "plan/database/sharding/mover.h"
#include "plan/database/upgrade.h"
#include "plan/pooler/binding.h"
#include "plan/stateful/volumes.h"

namespace plan {
namespace {

using base::Json;

constexpr const char* kDuties = "scalableapp";
// Written once, with the first settings. A database without it keeps the first release's defaults,
// because the newer ones need a restart.
constexpr const char* kCreated = "scalableapp_created";
constexpr const char* kTlsRule = "hostssl all all all scram-sha-256";
constexpr const char* kArchiveCommand =
    R"(/patroni/bin/pgbackrest --config=/tmp/scalableapp/archive.conf --stanza=app archive-push "%p")";
constexpr int64_t kLeastTunedMiB = 512;  // below it PostgreSQL's own defaults fit

std::string parameterIn(const Json& settings, const std::string& name) {
    return base::textAt(settings, "/postgresql/parameters/" + name);
}

// 0: there is no limit.
int64_t memoryLimitMiB(const api::Database& database) {
    auto limit =
        base::Quantity::parse(base::textAt(memberResources(database.resources), "/limits/memory"));
    return limit ? wholeMiB(*limit) : 0;
}

void followMemoryLimit(const api::Database& database, Json& parameters) {
    const int64_t limit = memoryLimitMiB(database);
    if (limit < kLeastTunedMiB) {
        return;
    }
    auto byDefault = [&](const char* name, int64_t mebibytes) {
        if (!parameters.contains(name)) {
            parameters[name] = std::to_string(mebibytes) + "MB";
        }
    };
    byDefault("shared_buffers", limit / 4);
    byDefault("effective_cache_size", limit * 3 / 4);
    byDefault("maintenance_work_mem", std::clamp<int64_t>(limit / 16, 64, 1024));
    byDefault("work_mem", std::clamp<int64_t>(limit / 512, 4, 64));
}

// A library stays when its extension leaves the spec, because tables may depend on it.
void preload(const api::Database& database, const Json& present, Json& parameters) {
    std::vector<std::string> names;
    std::istringstream before(parameterIn(present, "shared_preload_libraries"));
    for (std::string name; std::getline(before, name, ',');) {
        names.push_back(name);
    }
    for (const auto& name : preloadedExtensions(database.objects)) {
        if (std::ranges::find(names, name) == names.end()) {
            names.insert(name == "citus" ? names.begin() : names.end(),
                         name);  // it has to be first
        }
    }
    std::string list;
    for (const auto& name : names) {
        list += (list.empty() ? "" : ",") + name;
    }
    if (!list.empty()) {
        parameters["shared_preload_libraries"] = list;
    }
    if (std::ranges::find(names, "pg_cron") != names.end()) {
        parameters["cron.database_name"] = "app";
        parameters["cron.use_background_workers"] = "on";  // it has no password to log in with
    }
}

void archive(bool modeIsOn, bool hasRepository, Json& parameters) {
    if (modeIsOn) {
        parameters["archive_mode"] = "on";
        parameters["archive_command"] = hasRepository ? kArchiveCommand : "true";
    }
    if (hasRepository) {
        parameters["archive_timeout"] = "60s";
    }
}

// The other region reaches these users from outside the cluster. Members ask their own server for
// its position without TLS.
Json withEncryptedReplication(const Json& rules) {
    Json out = Json::array();
    for (const auto& rule : rules) {
        const auto text = rule.get<std::string>();
        if (text.starts_with("host replication ") || text.starts_with("host postgres rewind ")) {
            out.push_back("hostssl" + text.substr(text.find(' ')));
        } else if (text.starts_with("host all replicator ")) {
            out.push_back("host replication replicator 127.0.0.1/32 scram-sha-256");
            out.push_back("host all rewind all reject");
            out.push_back(text);
        } else {
            out.push_back(text);
        }
    }
    return out;
}

// `duties`: those that depend on what is observed. `hasTls`: every member serves it.
Json settingsOf(const Cluster& db, const Json& present, Json duties, bool hasTls) {
    const auto& database = db.spec;
    Json out = patroniSettings(database);
    if (database.tls && database.tls->required && hasTls) {
        out["postgresql"]["pg_hba"].back() = kTlsRule;
    }
    if (api::peerOf(db.app.geo) != nullptr && hasTls) {
        out["postgresql"]["pg_hba"] = withEncryptedReplication(out["postgresql"]["pg_hba"]);
    }
    auto& parameters = out["postgresql"]["parameters"];
    const bool hasNewDefaults = present.contains(kCreated);
    // It stays when `sharding` goes, which would otherwise cost a restart.
    if (hasNewDefaults || database.sharding || parameterIn(present, "wal_level") == "logical") {
        parameters["wal_level"] = "logical";
    }
    if (hasNewDefaults) {
        followMemoryLimit(database, parameters);
    }
    archive(hasNewDefaults || database.backup || parameterIn(present, "archive_mode") == "on",
            duties.contains("archive"), parameters);
    preload(database, present, parameters);
    // The source may send nothing for a while as it decodes a large transaction.
    if (usesImportSource(db.app) || database.sharding) {
        parameters["wal_receiver_timeout"] = "60s";
    }
    if (database.backup) {
        duties["backupServer"] = true;
    }
    if (database.backup && database.backup->keepsServing) {
        duties["mostWaitingMiB"] = database.storage.sizeGiB * 1024 / 2;
    }
    if (!database.objects.empty()) {
        duties["objects"] = objectSettings(db);
    }
    if (database.pooler && database.pooler->mode == api::kTransactionMode) {
        duties["poolers"] = poolerSelector(db.app);
    }
    if (database.maxSizeGiB) {
        duties["reportDiskUsage"] = true;
    }
    if (database.sharding) {
        duties["cluster"] = db.number;
        // Patroni drops the slots that it does not know, also those of a move.
        out["ignore_slots"] = Json::array({{{"type", "logical"}, {"plugin", "pgoutput"}}});
    }
    out[kDuties] = base::dumpJson(duties);
    return out;
}

// WAL that cannot be archived fills the volume, so the members keep their repository until the
// backup pod has written to the new one.
Json repositoryInForce(const Cluster& db, const Observed& observed, const Json& present) {
    if (!db.spec.backup) {
        return nullptr;
    }
    if (repositoryIsWritable(db, observed)) {
        return repositorySettings(db);
    }
    auto duties = base::parseJson(base::textAt(present, std::string("/") + kDuties));
    const auto* before = duties ? base::at(*duties, "/archive") : nullptr;
    return before == nullptr ? Json() : *before;
}

bool hasTlsRule(const Json& settings) {
    const auto& rules = base::arrayAt(settings, "/postgresql/pg_hba");
    return std::any_of(rules.begin(), rules.end(), [](const Json& rule) {
        return base::viewAt(rule, "").starts_with("hostssl ");
    });
}

}  // namespace

Json firstSettings(const Cluster& db) {
    Json created{{"locale", db.spec.restore ? "" : db.spec.locale}};
    if (db.spec.sharding && !db.spec.restore) {
        created["sharded"] = true;
    }
    Json origin{{kCreated, created}};
    origin["postgresql"]["parameters"]["shared_preload_libraries"] = "pg_stat_statements";
    Json duties = Json::object();
    if (api::hasRegions(db.app.geo) && db.number == 0) {
        duties["regions"] = firstRegionSettings(db.app);
    }
    Json out = settingsOf(db, origin, std::move(duties), true);
    out[kCreated] = created;
    return out;
}

Json wantedSettings(const Cluster& db, const Observed& observed, const DatabaseCluster& cluster,
                    const Json& present) {
    // A member without TLS would refuse every client.
    const bool allHaveTls = cluster.primary() != nullptr &&
                            std::ranges::all_of(cluster.members, [](const DatabaseMember& member) {
                                return member.duties.contains("tls");
                            });
    Json duties = Json::object();
    if (Json repository = repositoryInForce(db, observed, present); !repository.is_null()) {
        duties["archive"] = std::move(repository);
    }
    if (Json import = importSettings(db, observed); !import.is_null()) {
        duties["import"] = std::move(import);
    }
    if (db.spec.sharding && db.number == 0) {
        duties["sharding"] = moverSettings(db.app, observed);
        duties["sharding"]["createdSharded"] =
            base::boolAt(present, std::string("/") + kCreated + "/sharded").value_or(false);
    }
    if (api::hasRegions(db.app.geo) && db.number == 0) {
        duties["regions"] = regionSettings(db.app, observed);
    }
    if (const int64_t major = confirmedMajor(db, cluster, observed); major > 0) {
        duties["confirmedMajor"] = major;
    }
    return settingsOf(db, present, std::move(duties), allHaveTls || hasTlsRule(present));
}

bool requiresTls(const Json& settings) {
    const auto& rules = base::arrayAt(settings, "/postgresql/pg_hba");
    return !rules.empty() && rules.back() == kTlsRule;
}

std::string localeIn(const Json& settings) {
    return base::stringAt(settings, std::string("/") + kCreated + "/locale")
        .value_or(api::kDefaultLocale);
}

bool needsDuties(const api::Database& database) {
    return database.backup || database.pooler || database.tls || database.maxSizeGiB ||
           database.import || !database.objects.empty();
}

}  // namespace plan
