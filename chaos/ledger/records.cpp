#include "chaos/ledger/records.h"

#include <bit>
#include <cstddef>

namespace chaos::ledger {
namespace {

constexpr size_t kBits = 64;

size_t wordOf(int64_t record) {
    return static_cast<size_t>(record) / kBits;
}

uint64_t bitOf(int64_t record) {
    return uint64_t{1} << (static_cast<size_t>(record) % kBits);
}

}  // namespace

bool Records::add(int64_t record) {
    if (record < 0 || record >= kMaxRecords || has(record)) {
        return false;
    }
    auto word = wordOf(record);
    if (word >= bits_.size()) {
        bits_.resize(word + 1);
    }
    bits_[word] |= bitOf(record);
    ++count_;
    return true;
}

bool Records::has(int64_t record) const {
    auto word = wordOf(record);
    return record >= 0 && word < bits_.size() && (bits_[word] & bitOf(record)) != 0;
}

int64_t Records::missingIn(const Records& other) const {
    int64_t out = 0;
    for (size_t word = 0; word < bits_.size(); ++word) {
        auto there = word < other.bits_.size() ? other.bits_[word] : 0;
        out += std::popcount(bits_[word] & ~there);
    }
    return out;
}

}  // namespace chaos::ledger
