#include "plan/cache/writes.h"

#include "base/decimal.h"
#include "plan/cache/clients.h"
#include "plan/cache/fill.h"
#include "plan/common/fill.h"
#include "plan/common/polls.h"

namespace plan {
namespace {

constexpr const char* kCacheFull = "CacheFull";
constexpr int64_t kFullPercent = 95;

// Returns whether Redis is full even if the test write succeeded. At its memory limit, Redis
// accepts a few small writes whenever it frees a buffer, while most writes still fail.
bool staysFull(const PodAnswer& answer) {
    return infoNumber(answer.body, "errorstat_OOM:count=") > 0 &&
           unevictablePercent(answer) >= kFullPercent;
}

}  // namespace

std::string writePollOf(const CacheSet& set) {
    return "cache/writes/" + set.type;
}

int64_t infoNumber(const std::string& info, const std::string& label) {
    const size_t at = info.find("\n" + label);
    return at == std::string::npos ? 0
                                   : base::leadingNumber(&info[at + 1 + label.size()]).value_or(0);
}

std::string writeRefusalIn(const PodAnswer& answer) {
    if (answer.body.starts_with("-MISCONF")) {
        return "CannotPersist";
    }
    return answer.body.starts_with("-OOM") || staysFull(answer) ? kCacheFull : "";
}

std::vector<PodRequest> writePolls(const api::ScalableApp& app, const CacheSet& set,
                                   const Observed& observed) {
    const auto digest = [memoryMiB = set.memoryMiB](const PodAnswer& answer) {
        return writeRefusalIn(answer) + fillDigest(unevictablePercent(answer)) +
               (redisIsNearClientLimit(answer, memoryMiB) ? " clients" : "");
    };
    return requestsToPrimary(
        app, set, observed,
        {.id = writePollOf(set), .path = "", .body = kWriteCheck, .digest = digest});
}

std::optional<Cause> refusedWrites(const CacheSet& set, const Observed& observed) {
    for (const auto& [pod, answer] : answersTo(observed, writePollOf(set))) {
        const auto reason = writeRefusalIn(*answer);
        if (reason.empty()) {
            continue;
        }
        return Cause{.reason = reason,
                     .subject = pod,
                     .detail = reason == kCacheFull
                                   ? "Redis refuses writes because its memory is full: delete "
                                     "keys, or raise `cache.memoryMiB`, which is " +
                                         std::to_string(set.memoryMiB)
                                   : "Redis refuses writes because it cannot write to its volume: "
                                     "raise `cache.storage.sizeGiB`"};
    }
    return std::nullopt;
}

}  // namespace plan
