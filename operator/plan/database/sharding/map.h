// The placement of the shards: where `status.sharding.shards` has them, and where the spec wants
// them.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "api/scalable_app.h"

namespace plan {

using api::Shard;

// The shards in order of their numbers, followed by the declared databases. The map is empty until
// the mover has reported.
using ShardMap = std::vector<Shard>;

std::string shardName(int64_t number);
bool isShard(const std::string& name);

const Shard* findShard(const ShardMap& map, const std::string& name);

// Returns the target cluster of each shard. The result stays the same while the shards move there.
std::vector<int64_t> placeShards(const api::Sharding& sharding, const ShardMap& map);

// Returns the target clusters by name, for the shards and for the databases that have `cluster` or
// are in the map.
std::map<std::string, int64_t> targetsOf(const api::Database& database, const ShardMap& map);

// Lists the first names, as in "shard_1, shard_4, billing and 3 more".
std::string someNames(const std::vector<std::string>& names);

}  // namespace plan
