#include "plan/cache/flush.h"

#include <string>

#include "plan/common/annotations.h"
#include "plan/common/polls.h"

namespace plan {
namespace {

constexpr const char* kFlushPoll = "cache/flushed";
constexpr const char* kFlushedKey = "scalableapp:flushed-for-term";
constexpr const char* kFlushedAnnotation = "scalableapp.dev/flushed-for-term";

// Returns the term of the last forced failover, or "" if the set needs no flush or has recorded it.
std::string unflushedTerm(const api::ScalableApp& app, const CacheSet& set,
                          const Observed& observed) {
    const auto* there = statefulSetOf(set, observed);
    const int64_t forced = app.remembered.region.forcedTerm;
    if (forced == 0 || there == nullptr || set.type == kSessions) {
        return "";
    }
    const auto term = std::to_string(forced);
    return annotationOf(*there, kFlushedAnnotation) == term ? "" : term;
}

// Only a cache that may evict any key is known to hold nothing that the application needs.
bool mayBeFlushed(const api::ScalableApp& app, const CacheSet& set) {
    return set.eviction.starts_with("AllKeys") && !app.cache->mayHoldJobs;
}

}  // namespace

std::vector<PodRequest> flushPolls(const api::ScalableApp& app, const CacheSet& set,
                                   const Observed& observed) {
    if (unflushedTerm(app, set, observed).empty() || !mayBeFlushed(app, set)) {
        return {};
    }
    return askPrimary(
        app, set, observed,
        {.id = kFlushPoll, .path = "", .body = std::string("GET ") + kFlushedKey + "\r\n"});
}

void flushAfterForcedFailover(const api::ScalableApp& app, const CacheSet& set,
                              const Observed& observed, TierIntents& out) {
    const auto term = unflushedTerm(app, set, observed);
    if (term.empty()) {
        return;
    }
    const auto record = annotationPatch(*statefulSetOf(set, observed), kFlushedAnnotation, term);
    // The term is recorded anyway, so that a later change of the spec causes no flush.
    if (!mayBeFlushed(app, set)) {
        out.annotations.push_back(record);
        return;
    }
    for (const auto& [pod, answer] : answersTo(observed, kFlushPoll)) {
        if (answer->body.ends_with("\r\n" + term + "\r\n")) {
            out.annotations.push_back(record);
        } else {
            out.commands.append_range(
                askPrimary(app, set, observed,
                           {.id = "cache/flush",
                            .path = "",
                            .body = std::string("FLUSHALL ASYNC\r\nSET ") + kFlushedKey + " " +
                                    term + " EX 600\r\n"}));
        }
    }
}

}  // namespace plan
