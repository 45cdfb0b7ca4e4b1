#include "plan/database/sharding/bindings.h"

#include <algorithm>
#include <cctype>

#include "plan/database/names.h"
#include "plan/database/sharding/clusters.h"
#include "plan/database/sharding/map.h"
#include "plan/pooler/binding.h"

namespace plan {

using api::ScalableApp;

std::string variableOf(const std::string& name, const std::string& part) {
    std::string upper = name;
    std::ranges::transform(upper, upper.begin(),
                           [](unsigned char c) { return static_cast<char>(std::toupper(c)); });
    return "DATABASE_" + upper + "_" + part;
}

std::string urlOf(const ScalableApp& app, const std::string& service, const std::string& database,
                  const std::string& owner) {
    const std::string user = owner.empty() ? "$(" + variableOf("shard", "USERNAME") + ")" : owner;
    return "postgresql://" + user + ":$(" +
           variableOf(owner.empty() ? "shard" : owner, "PASSWORD") + ")@" + hostOf(app, service) +
           ":" + std::to_string(kPostgresPort) + "/" + database;
}

std::string writeNameOf(const ScalableApp& app, int64_t cluster) {
    return databaseWriteName(forCluster(app, cluster));
}

std::string directUrlOf(const ScalableApp& app, const Shard& shard) {
    return urlOf(app, writeNameOf(app, shard.cluster.value_or(0)), shard.inApp ? "app" : shard.name,
                 isShard(shard.name) ? "" : shard.name);
}

bool shardsAreBound(const ScalableApp& app) {
    return base::boolAt(app.lastStatus, "/sharding/bound").value_or(false) ||
           base::intAt(app.lastStatus, "/database/timeline").value_or(0) == 0;
}

bool isRouted(const ScalableApp& app, const std::string& database) {
    if (!app.database->sharding) {
        return false;
    }
    const auto& declared = app.database->objects.databases;
    const auto spec = std::ranges::find(declared, database, &api::FurtherDatabase::name);
    const auto map = shardMapOf(app.lastStatus);
    const auto* known = findShard(map, database);
    return spec != declared.end() && known != nullptr && (spec->cluster || known->cluster != 0);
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
