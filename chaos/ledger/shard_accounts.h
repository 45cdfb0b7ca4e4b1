// Each shard has a ledger of its own, so that one which is down holds up no other. Their lines are
// not printed: they are summed up in each read-back of the ledger that measures the outage.
//
//   ShardAccounts accounts({"shard_0", "shard_1"});
//   accounts.take("shard_0", line);       // of that shard's ledger
//   print(accounts.added(line, "writes"));
//
// Thread safety: any thread.
#pragma once

#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "chaos/probe/samples.h"

namespace chaos::ledger {

class ShardAccounts {
  public:
    explicit ShardAccounts(const std::vector<std::string>& names);

    void take(const std::string& name, const std::string& line);
    // A read-back with the shards' accounts, as of the oldest of them. Other lines stay as they are.
    std::string added(const std::string& line, const std::string& view);

  private:
    struct Entry {
        probe::ShardAccount account;
        std::optional<probe::ReadBack> last = {};
    };

    std::mutex mutex_;
    std::vector<Entry> entries_;
};

}  // namespace chaos::ledger
