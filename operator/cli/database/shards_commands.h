// `kubectl scalableapp shards [check|split|discard] NAME` and `sql NAME --all-shards QUERY`. Plain
// `shards` reads only the status. The other commands run operator/patroni/shards/request.py on the
// primary of cluster 0.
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
    std::string table;              // for `shards overwrite`
    bool yes = false;               // for `shards split`
    bool forgetStatements = false;  // for `shards check`
};

int shardsCommand(const Globals& globals, const ShardsFlags& flags);
int shardsCheckCommand(const Globals& globals, const ShardsFlags& flags);
int shardsSplitCommand(const Globals& globals, const ShardsFlags& flags);
int shardsDiscardCommand(const Globals& globals, const ShardsFlags& flags);
int shardsOverwriteCommand(const Globals& globals, const ShardsFlags& flags);
int sqlCommand(const Globals& globals, const ShardsFlags& flags);

}  // namespace cli
