// A set of record numbers. The ledger (ledger.h) writes numbered records to detect lost writes.
// Each number takes one bit, so a day's records fit into a few MiB. add() returns false for a
// duplicate. a.missingIn(b) counts the numbers that are in `a` but not in `b`.
#pragma once

#include <cstdint>
#include <vector>

namespace chaos::ledger {

// The upper limit of record numbers. Higher ones are never written, and add() rejects them.
inline constexpr int64_t kMaxRecords = int64_t{1} << 32U;

class Records {
  public:
    bool add(int64_t record);
    bool has(int64_t record) const;
    int64_t count() const { return count_; }
    int64_t missingIn(const Records& other) const;

  private:
    std::vector<uint64_t> bits_;
    int64_t count_ = 0;
};

}  // namespace chaos::ledger
