// The fields of `spec.database.sharding`.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "api/fields.h"

namespace api {

inline constexpr int64_t kMostClusters = 16;
inline constexpr int64_t kMostShards = 256;

enum class ShardStrategy { ConsistentHashing, Modulo };

struct ShardedTable {
    std::string name;
    std::string key;
    std::vector<std::string> uniqueWithinShard = {};  // indexes that need only be unique per shard
    bool operator==(const ShardedTable&) const = default;
};

struct ShardPlacement {
    int64_t shard = 0;
    int64_t cluster = 0;
    bool dedicated = false;
    bool operator==(const ShardPlacement&) const = default;
};

struct Sharding {
    int64_t logicalShards = 0;
    int64_t clusters = 1;
    std::optional<int64_t> replicas;  // standbys of each extra cluster; default as in `database`
    ShardStrategy strategy = ShardStrategy::ConsistentHashing;
    std::vector<ShardedTable> tables;
    std::vector<std::string> copiedTables;
    std::vector<ShardPlacement> placement;
    bool paused = false;
    bool operator==(const Sharding&) const = default;
};

void readSharding(Fields& database, std::optional<Sharding>& out);

// Adds a CRD rule against removing `sharding` while shards hold data. It is on the resource's root,
// because only a rule there can read the status.
void protectShards(Fields& root);

}  // namespace api
