// Where the shards are, as `status.sharding.shards` has it, and where the spec wants them.
//
//   const plan::ShardMap map = plan::shardMapOf(app.lastStatus);
//   std::vector<int64_t> clusters = plan::placeShards(*app.database->sharding, map);
//
// Thread safety: pure functions.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "api/scalable_app.h"
#include "base/json.h"

namespace plan {

// A shard, or one of `database.databases` that the mover knows.
struct Shard {
    std::string name;
    std::optional<int64_t> cluster = {};  // empty: it has not been created, or is lost
    bool inApp = false;                   // its name still leads to the database `app`
    int64_t moves = 0;
    std::optional<int64_t> sizeMiB = {};
    std::optional<int64_t> transactionsPerSecond = {};

    bool needsMoveTo(int64_t target) const { return inApp || (cluster && *cluster != target); }
};

// The shards by number, and then the databases. Empty until the mover has reported.
using ShardMap = std::vector<Shard>;

std::string shardName(int64_t number);
bool isShard(const std::string& name);

ShardMap shardMapOf(const base::Json& status);
const Shard* findShard(const ShardMap& map, const std::string& name);

// The cluster of each shard. The answer stays the same while the shards move there.
std::vector<int64_t> placeShards(const api::Sharding& sharding, const ShardMap& map);

// The same by name, with the databases that have `cluster` or are in the map.
std::map<std::string, int64_t> targetsOf(const api::Database& database, const ShardMap& map);

// "shard_1, shard_4, billing and 3 more"
std::string someNames(const std::vector<std::string>& names);

}  // namespace plan
