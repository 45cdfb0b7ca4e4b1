#include "plan/database/declared.h"

#include <algorithm>
#include <set>

#include "base/text.h"
#include "plan/database/bundle.h"
#include "plan/database/feature.h"
#include "plan/diff.h"
#include "plan/stateful/secrets.h"

namespace plan {
namespace {

using api::ScalableApp;

constexpr size_t kLongestObjectMessage = 200;

struct FurtherLogin {
    std::string role;
    std::string database;
};

std::vector<FurtherLogin> loginsOf(const api::DatabaseObjects& objects) {
    std::vector<FurtherLogin> out;
    out.reserve(objects.databases.size() + objects.roles.size());
    for (const auto& database : objects.databases) {
        out.push_back({.role = database.name, .database = database.name});
    }
    for (const auto& role : objects.roles) {
        out.push_back({.role = role.name, .database = "app"});
    }
    return out;
}

std::string secretNameOf(const ScalableApp& app, std::string role) {
    std::ranges::replace(role, '_', '-');
    return databaseBindingName(app) + "-" + role;
}

std::string purposeOf(const std::string& role) {
    return "database-role-" + role;
}

// Returns the primary's report on the extensions, databases and roles that the spec declares, or
// null until the primary has seen the current spec.
const contract::ObjectsTag* resultOf(const Cluster& db, const DatabaseCluster& cluster) {
    const auto* primary = cluster.primary();
    if (primary == nullptr) {
        return nullptr;
    }
    const auto& tag = primary->tags.objects;
    return tag && tag->id == objectSettings(db).id ? &*tag : nullptr;
}

std::optional<Cause> causeIn(const contract::ObjectsTag& result) {
    if (result.reason == "ExtensionMissing") {
        return Cause{.reason = "ExtensionMissing",
                     .subject = lineOf(result.subject, kLongestObjectMessage),
                     .detail =
                         "the image does not have it: correct its name, or set "
                         "`database.image` to an image that has it",
                     .needsHelp = true};
    }
    if (result.reason == "CannotCreate") {
        return Cause{.reason = "CannotCreate",
                     .subject = lineOf(result.subject, kLongestObjectMessage),
                     .detail = lineOf(result.message, kLongestObjectMessage)};
    }
    return std::nullopt;
}

}  // namespace

std::vector<std::string> preloadedExtensions(const api::DatabaseObjects& objects) {
    static const std::set<std::string> kPreloaded{
        "citus",          "pg_cron",         "pg_duckdb",          "pg_hint_plan",
        "pg_net",         "pg_qualstats",    "pg_search",          "pg_squeeze",
        "pg_stat_kcache", "pg_stat_monitor", "pg_stat_statements", "pg_wait_sampling",
        "pgaudit",        "pglogical",       "timescaledb",        "vchord"};
    std::vector<std::string> out;
    auto add = [&](const std::vector<std::string>& extensions) {
        std::ranges::copy_if(extensions, std::back_inserter(out),
                             [](const std::string& name) { return kPreloaded.contains(name); });
    };
    add(objects.extensions);
    for (const auto& database : objects.databases) {
        add(database.extensions);
    }
    return out;
}

contract::Objects objectSettings(const Cluster& db) {
    const auto& objects = db.spec.objects;
    contract::Objects out{.extensions = objects.extensions,
                          .preloaded = preloadedExtensions(objects),
                          .owner = "ScalableApp " + db.app.name + " " + db.app.uid};
    for (const auto& database : objects.databases) {
        out.databases.push_back({.name = database.name, .extensions = database.extensions});
    }
    for (const auto& role : objects.roles) {
        out.roles.push_back({.name = role.name, .access = role.access});
    }
    if (db.number != 0) {
        out.cluster = db.number;
    }
    out.id = intentHash(contract::toJson(out));
    return out;
}

// Returns the bindings (connection details for the pods) of the spec's additional databases and
// roles. They set environment variables and mount no files, because a client library that reads
// /bindings could not choose among several databases.
std::vector<Binding> declaredBindings(const ScalableApp& app) {
    std::vector<Binding> out;
    for (const auto& login : loginsOf(app.database->objects)) {
        Binding binding{.type = kDatabaseTier,
                        .secret = secretNameOf(app, login.role),
                        .environment = {{variableOf(login.role, "URL"), "uri"}},
                        .mounted = false};
        for (const auto& feature : databaseFeatures()) {
            if (feature.rebind != nullptr) {
                feature.rebind(app, login.role, binding);
            }
        }
        out.push_back(std::move(binding));
    }
    return out;
}

std::vector<SecretIntent> declaredSecrets(const Cluster& db, const Observed& observed) {
    std::vector<SecretIntent> out;
    const auto& made = db.status()->secrets;
    for (const auto& login : loginsOf(db.spec.objects)) {
        const auto name = secretNameOf(db.app, login.role);
        if (!std::ranges::contains(made, name) ||
            secretMayBeMissing(observed, "StatefulSet", db.name(), name)) {
            out.push_back(loginSecret(db.app, {.secret = name,
                                               .tier = kDatabaseTier,
                                               .host = hostOf(db.app, db.writeName()),
                                               .readHost = hostOf(db.app, db.readName()),
                                               .user = login.role,
                                               .purpose = purposeOf(login.role),
                                               .database = login.database,
                                               .readDatabase = login.database}));
        }
    }
    return out;
}

std::vector<PodRequest> passwordCommands(const Cluster& db, const Observed& observed,
                                         const DatabaseCluster& cluster) {
    std::vector<PodRequest> out;
    const auto* result = resultOf(db, cluster);
    if (result == nullptr) {
        return out;
    }
    const auto& lacking = result->needPassword;
    // `lacking` comes from the pod and is not trusted: only roles in the spec get a password.
    for (const auto& login : loginsOf(db.spec.objects)) {
        if (!std::ranges::contains(lacking, login.role)) {
            continue;
        }
        if (auto command = passwordCommand(db, observed, login.role, purposeOf(login.role))) {
            out.push_back(std::move(*command));
        }
    }
    return out;
}

void reportDeclared(const Cluster& db, const DatabaseCluster& cluster, TierState& out) {
    if (db.spec.objects.empty()) {
        return;
    }
    if (db.app.management == api::Management::Manage) {
        for (const auto& login : loginsOf(db.spec.objects)) {
            out.summary.database.edit().secrets.push_back(secretNameOf(db.app, login.role));
        }
    }
    const auto* result = resultOf(db, cluster);
    if (cluster.follows ||
        (result != nullptr && result->reason.empty() && result->needPassword.empty())) {
        return;
    }
    out.preparing = true;
    out.doing = out.doing.empty() ? "CreatingObjects" : out.doing;
    if (result != nullptr && (!out.cause || out.cause->starting)) {
        auto cause = causeIn(*result);
        out.cause = cause ? cause : out.cause;
    }
}

}  // namespace plan
