#include "api/sharding.h"

#include <algorithm>

namespace api {
namespace {

constexpr size_t kLongestTable = 127;  // the longest name of the form "schema.table"

void readTables(Fields& from, Sharding& out) {
    from.list(
        "tables", {.most = 256, .key = "name"},
        "Tables whose rows `kubectl scalableapp shards split` moves from the database `app` "
        "to the shards. Other tables stay in `app`. Without this field, a database that has "
        "no tables yet gets empty shards at once.",
        [&](Fields& item) {
            auto& table = out.tables.emplace_back();
            item.requiredText("name", table.name, {1, kLongestTable}, "name the table",
                              "Name of the table, without quotes: `orders`, or `sales.orders` "
                              "outside the schema `public`.");
            item.requiredText("key", table.key, {1, 63},
                              "name the column that decides a row's shard",
                              "Column that decides a row's shard. It must be NOT NULL, and of "
                              "an integer type, text, varchar or uuid.");
            item.texts("uniqueWithinShard", table.uniqueWithinShard, 32, 63,
                       "Names of the table's unique indexes and constraints that do not include "
                       "the key, and may hold only within each shard. `kubectl scalableapp shards "
                       "check` objects to any other.");
        });
    from.texts("copiedTables", out.copiedTables, 64, kLongestTable,
               "Tables that are written in the database `app` and replicated to every shard, where "
               "they are read-only. Sharded tables can join them and refer to them.");
}

void readPlacement(Fields& from, Sharding& out) {
    from.list("placement", {.most = 64},
              "Shards that are on a given cluster, whatever `strategy` says.", [&](Fields& item) {
                  auto& one = out.placement.emplace_back();
                  item.require("shard", "give the number of the shard");
                  item.integer("shard", one.shard, 0, kMostShards - 1, "Number of the shard.");
                  item.require("cluster", "give the number of its cluster");
                  item.integer("cluster", one.cluster, 0, kMostClusters - 1,
                               "Number of the cluster. Cluster 0 also has the database `app`.");
                  item.boolean("dedicated", one.dedicated,
                               "Whether the cluster has no other shard.");
              });
    auto all = [&](auto holds) { return std::ranges::all_of(out.placement, holds); };
    auto count = [&](int64_t value, auto field) {
        return std::ranges::count(out.placement, value, field);
    };
    from.rule(all([&](const auto& one) {
                  return one.shard < out.logicalShards && one.cluster < out.clusters;
              }),
              "in `placement`, `shard` must be below `logicalShards` and `cluster` below "
              "`clusters`: both count from 0",
              {"!has(self.placement) || self.placement.all(one, one.shard < self.logicalShards && "
               "one.cluster < self.clusters)"});
    from.rule(all([&](const auto& one) {
                  return count(one.shard, &ShardPlacement::shard) == 1 &&
                         (!one.dedicated || count(one.cluster, &ShardPlacement::cluster) == 1);
              }),
              "`placement` may only name a shard once, and a dedicated cluster once: remove the "
              "other entry",
              {"!has(self.placement) || self.placement.all(one, self.placement.exists_one(other, "
               "other.shard == one.shard || (has(one.dedicated) && one.dedicated && other.cluster "
               "== one.cluster)))"});
    from.rule(std::ranges::count_if(out.placement, &ShardPlacement::dedicated) < out.clusters,
              "one cluster must remain for the other shards: raise `clusters`, or remove "
              "`dedicated`",
              {"!has(self.placement) || self.placement.filter(one, has(one.dedicated) && "
               "one.dedicated).size() < "
               "self.clusters"});
}

}  // namespace

void readSharding(Fields& database, std::optional<Sharding>& out) {
    database.object(
        "sharding", out,
        "Spreads the data over several PostgreSQL clusters. The application connects to the "
        "database `shard_N` of a key, at DATABASE_SHARD_URL. Implies `pooler` in `Transaction` "
        "mode.",
        [&](Fields& from, Sharding& sharding) {
            from.require("logicalShards", "choose the number of shards, for example 24");
            from.integer("logicalShards", sharding.logicalShards, 2, kMostShards,
                         "Number of shards, each a database. It limits `clusters`, and cannot be "
                         "changed.");
            from.serverRule(
                "`logicalShards` may not change, because every key would get another shard: set "
                "the number that it had, and change `clusters` instead",
                {"self.logicalShards == oldSelf.logicalShards"});
            from.integer("clusters", sharding.clusters, 1, kMostClusters,
                         "Number of clusters, including the one that has the database `app`. A "
                         "change moves shards one at a time, while they serve.");
            from.rule(sharding.clusters <= sharding.logicalShards,
                      "`clusters` must not be greater than `logicalShards`: lower `clusters`",
                      {"self.clusters <= self.logicalShards"});
            from.integer("replicas", sharding.replicas, 0, 4,
                         "Number of standbys in each further cluster. Defaults to "
                         "`database.replicas`.");
            from.oneOf("strategy", sharding.strategy,
                       {{"ConsistentHashing", ShardStrategy::ConsistentHashing},
                        {"Modulo", ShardStrategy::Modulo}},
                       "How shards are assigned to clusters. `ConsistentHashing` keeps the shares "
                       "equal with the fewest moves. `Modulo` puts shard N on cluster N modulo "
                       "`clusters`, so a change moves most shards.");
            readTables(from, sharding);
            readPlacement(from, sharding);
            from.boolean("paused", sharding.paused,
                         "Whether moves are suspended. An unfinished copy is dropped, and starts "
                         "again later.");
        });
}

void protectShards(Fields& root) {
    root.serverRule(
        "`database.sharding` may not be removed while shards hold data: put it back, with "
        "`clusters: 1` to use a single cluster",
        {"!has(self.spec.database) || has(self.spec.database.sharding) || !has(oldSelf.status) || "
         "!has(oldSelf.status.sharding) || !has(oldSelf.status.sharding.holdsData)"});
}

}  // namespace api
