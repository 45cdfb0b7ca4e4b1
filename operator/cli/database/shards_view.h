// The shards of an application, for people.
//
//   std::cout << cli::shardsText(app);
//   int64_t shard = cli::shardOfKey("42", cli::KeyType::Guess, 24).shard;
//
// Thread safety: pure functions. All require `database.sharding`.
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
    std::string type;  // as which it was read: "integer", "uuid" or "text"
};

// As docs/sharding.md defines it.
KeyPlace shardOfKey(const std::string& key, KeyType type, int64_t shards);

// The shard with far more transactions than the others; empty: none.
std::string hotShard(const api::ScalableApp& app);

// The `placement` that puts the shard `hot` alone on one more cluster. Empty if it is alone
// already, or there can be no more clusters.
std::optional<base::Json> isolatingPlacement(const api::Sharding& sharding, const std::string& hot);

std::string shardsText(const api::ScalableApp& app);

// What the spec would move, given the map in the status.
std::vector<Change> shardMoves(const api::ScalableApp& app);

// A line for `shards check`, also without `database.sharding`. Empty if the application already
// connects through a pooler that protects statements.
std::string driverCaution(const api::ScalableApp& app);

// `answer`: of operator/patroni/shards/request.py.
std::string checkText(const base::Json& answer);
std::string queryText(const base::Json& answer);

}  // namespace cli
