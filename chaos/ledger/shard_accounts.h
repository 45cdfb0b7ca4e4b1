// Collects the results of the shards' ledgers. Each shard has its own ledger, so a shard that is
// down delays no other. Their log lines go to take() instead of being printed, and the totals are
// added to each read-back of the main ledger. Thread-safe.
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
    // Returns a read-back line with the shards' totals added, dated at the oldest read-back that it
    // includes. Other lines are returned unchanged.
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
