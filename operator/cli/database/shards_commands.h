// `kubectl scalableapp shards [check|split|discard] NAME` and `sql NAME --all-shards QUERY`. The list
// comes from the status. The others run operator/patroni/shards/request.py on the primary of cluster 0.
//
// Thread safety: the main thread. Blocking: until that program has answered.
#pragma once

#include <optional>
#include <string>

#include "cli/common/command.h"

namespace cli {

struct ShardsFlags {
    std::string name;
    std::optional<std::string> key;
    bool keyIsText = false;
    std::string query;
    std::string table;              // overwrite
    bool yes = false;               // split
    bool forgetStatements = false;  // check
};

int shardsCommand(const Globals& globals, const ShardsFlags& flags);
int shardsCheckCommand(const Globals& globals, const ShardsFlags& flags);
int shardsSplitCommand(const Globals& globals, const ShardsFlags& flags);
int shardsDiscardCommand(const Globals& globals, const ShardsFlags& flags);
int shardsOverwriteCommand(const Globals& globals, const ShardsFlags& flags);
int sqlCommand(const Globals& globals, const ShardsFlags& flags);

}  // namespace cli
