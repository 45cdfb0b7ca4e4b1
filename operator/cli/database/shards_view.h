// Formats the shards of an application for display. The functions require `database.sharding`.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "api/scalable_app.h"
#include "base/json.h"
#include "cli/plan/changes.h"

namespace cli {

enum class KeyType { Guess, Text };

struct KeyPlace {
    int64_t shard = 0;
    std::string type;  // how the key was interpreted: "integer", "uuid" or "text"
};

// Returns the shard that a key belongs to, as docs/sharding.md defines it.
KeyPlace shardOfKey(const std::string& key, KeyType type, int64_t shards);

// Returns the name of the shard with far more transactions than the others. Empty if there is none.
std::string hotShard(const api::ScalableApp& app);

// Returns the `placement` that puts the shard `hot` alone on a new cluster. Returns nothing if the
// shard is already alone or no cluster can be added.
std::optional<base::Json> isolatingPlacement(const api::Sharding& sharding, const std::string& hot);

std::string shardsText(const api::ScalableApp& app);

// Returns the shard moves that the spec would cause, given the shard map in the status.
std::vector<Change> shardMoves(const api::ScalableApp& app);

// Returns the warning of `shards check` about the driver settings that a pooler requires, or "" if
// a pooler in `Transaction` mode is already in use. It does not need `database.sharding`.
std::string driverCaution(const api::ScalableApp& app);

// These format a response of operator/patroni/shards/request.py.
std::string checkText(const base::Json& answer);
std::string queryText(const base::Json& answer);

}  // namespace cli
