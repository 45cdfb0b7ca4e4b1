#include "plan/database/sharding/bindings.h"

#include <algorithm>

#include "plan/common/lost_status.h"
#include "plan/database/names.h"
#include "plan/database/sharding/map.h"
#include "plan/pooler/binding.h"

namespace plan {

using api::ScalableApp;

std::string urlOf(const ScalableApp& app, const std::string& service, const std::string& database,
                  const std::string& owner) {
    // Logins through the pooler ("shard") and to PostgreSQL ("direct") have separate passwords.
    const std::string login = service == poolerName(app) ? "shard" : "direct";
    const std::string user = owner.empty() ? "$(" + variableOf(login, "USERNAME") + ")" : owner;
    return "postgresql://" + user + ":$(" + variableOf(owner.empty() ? login : owner, "PASSWORD") +
           ")@" + hostOf(app, service) + ":" + std::to_string(kPostgresPort) + "/" + database;
}

void addDirectUrls(const ScalableApp& app, std::optional<int64_t> shard, bool withEveryShard,
                   std::vector<api::EnvVar>& out) {
    if (!app.database || !app.database->sharding) {
        return;
    }
    auto set = [&](const std::string& name) -> api::EnvVar& {
        std::erase_if(out, [&](const api::EnvVar& one) { return one.name == name; });
        out.emplace_back().name = name;
        return out.back();
    };
    set(variableOf("direct", "USERNAME")).secretKeyRef = {databaseBindingName(app), "username"};
    set(variableOf("direct", "PASSWORD")).secretKeyRef = {databaseBindingName(app), "password"};
    for (const auto& one : app.status.sharding->shards) {
        auto url = [&] {
            return urlOf(app, databaseWriteName(app, one.cluster.value_or(0)),
                         one.inApp ? "app" : one.name, isShard(one.name) ? "" : one.name);
        };
        if (shard && one.name == shardName(*shard)) {
            set("DATABASE_URL").value = url();
            set("DATABASE_DIRECT_URL").value = url();
            set("DATABASE_SHARD").value = std::to_string(*shard);
        } else if (isShard(one.name) ? withEveryShard : isRouted(app, one.name)) {
            set(variableOf(one.name, "URL")).value = url();
        }
    }
}

bool shardsAreBound(const ScalableApp& app) {
    return app.status.sharding->bound.value_or(app.status.database->timeline == 0);
}

bool isRouted(const ScalableApp& app, const std::string& database) {
    if (!app.database->sharding) {
        return false;
    }
    const auto& declared = app.database->objects.databases;
    const auto spec = std::ranges::find(declared, database, &api::FurtherDatabase::name);
    const auto* known = findShard(app.status.sharding->shards, database);
    if (known == nullptr) {
        return std::ranges::contains(app.status.sharding->routed, database);
    }
    return spec != declared.end() && (spec->cluster || known->cluster != 0);
}

void recoverShardBindings(const ScalableApp& app, const Observed& observed, api::AppStatus& out) {
    if (!app.database || !app.database->sharding) {
        return;
    }
    if (hasLostStatus(app, observed)) {
        out.sharding.edit().bound = !boundValue(observed, "DATABASE_SHARD_URL").empty();
    }
    if (!out.sharding->shards.empty()) {
        return;
    }
    for (const auto& database : app.database->objects.databases) {
        const auto& name = database.name;
        if (boundValue(observed, variableOf(name, "URL")) ==
            urlOf(app, poolerName(app), name, name)) {
            out.sharding.edit().routed.push_back(name);
        }
    }
}

std::vector<Binding> shardBindings(const ScalableApp& app) {
    if (!shardsAreBound(app)) {
        return {};
    }
    const auto url = urlOf(app, poolerName(app), "shard_{shard}", "");
    return {{.type = kDatabaseTier,
             .secret = poolerName(app),
             .environment = {{variableOf("shard", "USERNAME"), "username"},
                             {variableOf("shard", "PASSWORD"), "password"}},
             .values = {{"DATABASE_SHARDS", std::to_string(app.database->sharding->logicalShards)},
                        {"DATABASE_SHARD_URL", url},
                        {"DATABASE_SHARD_RO_URL", url + "_ro"}},
             .mounted = false}};
}

}  // namespace plan
