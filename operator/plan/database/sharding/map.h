// Where the shards are, as `status.sharding.shards` has it, and where the spec wants them.
//
//   const plan::ShardMap map = app.remembered.sharding.map;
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

using api::Shard;

// The shards by number, and then the databases. Empty until the mover has reported.
using ShardMap = std::vector<Shard>;

std::string shardName(int64_t number);
bool isShard(const std::string& name);

// For the plugin, which also has a status without its application.
ShardMap shardMapOf(const base::Json& status);
const Shard* findShard(const ShardMap& map, const std::string& name);

// The cluster of each shard. The answer stays the same while the shards move there.
std::vector<int64_t> placeShards(const api::Sharding& sharding, const ShardMap& map);

// The same by name, with the databases that have `cluster` or are in the map.
std::map<std::string, int64_t> targetsOf(const api::Database& database, const ShardMap& map);

// "shard_1, shard_4, billing and 3 more"
std::string someNames(const std::vector<std::string>& names);

}  // namespace plan
