#include "plan/cache/fill.h"

#include <string>

#include "plan/cache/writes.h"
#include "plan/common/fill.h"
#include "plan/common/polls.h"

namespace plan {

std::optional<int64_t> unevictablePercent(const PodAnswer& answer) {
    const auto& info = answer.body;
    const int64_t limit = infoNumber(info, "maxmemory:");
    if (limit <= 0) {
        return std::nullopt;
    }
    if (!info.contains("\nmaxmemory_policy:noeviction")) {
        return 0;
    }
    return percentUsed(
        infoNumber(info, "used_memory:") - infoNumber(info, "mem_not_counted_for_evict:"), limit);
}

void warnOfRedisMemory(const api::ScalableApp& app, const CacheSet& set, const Observed& observed,
                       std::vector<Warning>& out) {
    const bool losesKeys = set.members == 1 && !set.persistent;
    Fill fill{.warning = {.reason = "CacheAlmostFull",
                          .message = set.name +
                                     " evicts no keys and is almost full, and Redis refuses writes "
                                     "when it is full: give keys an expiry and delete those that "
                                     "nobody needs, or raise `cache.memoryMiB`, which is " +
                                     std::to_string(set.memoryMiB) +
                                     (losesKeys ? ". That restarts it without its keys" : ""),
                          .key = set.name},
              .percent = std::nullopt};
    for (const auto& [pod, answer] : answersTo(observed, writePollOf(set))) {
        fill.percent = unevictablePercent(*answer);
    }
    warnOfFill(app, {fill}, out);
}

}  // namespace plan
