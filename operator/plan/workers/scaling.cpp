#include "plan/workers/scaling.h"

#include <algorithm>
#include <cstdlib>

namespace plan {
namespace {

constexpr const char* kSince = " since ";

struct Span {
    int64_t most = 0;
    base::WallTime since;

    std::string text() const { return std::to_string(most) + kSince + base::formatTime(since); }
};

std::optional<Span> spanIn(const std::string& history) {
    Span out;
    size_t at = history.find(kSince);
    if (at == std::string::npos ||
        !base::parseTime(history.substr(at + std::string(kSince).size()), out.since)) {
        return std::nullopt;
    }
    out.most = std::strtoll(history.c_str(), nullptr, 10);
    return out;
}

base::WallTime endOf(const api::WorkerScaling& scaling, const Span& span) {
    return span.since + std::chrono::seconds(scaling.cooldownSeconds);
}

bool isOver(const api::WorkerScaling& scaling, const Span& span, base::WallTime now) {
    return now >= endOf(scaling, span);
}

Count fewer(const api::WorkerScaling& scaling, int64_t wish, int64_t present,
            std::optional<Span> span, base::WallTime now) {
    const Span fresh{.most = wish, .since = now};
    if (scaling.cooldownSeconds == 0) {
        return {.replicas = wish};
    }
    if (!span) {
        return {.replicas = present, .history = fresh.text()};
    }
    span->most = std::max(span->most, wish);
    if (!isOver(scaling, *span, now)) {
        return {.replicas = present, .history = span->text()};
    }
    // As many as were needed; the next span may take away the rest.
    int64_t needed = std::min(span->most, present);
    return {.replicas = needed, .history = needed > wish ? fresh.text() : ""};
}

}  // namespace

int64_t workersNeeded(const api::WorkerScaling& scaling, int64_t backlog) {
    constexpr int64_t kSecondsAMinute = 60;
    constexpr int64_t kMost = int64_t{1} << 50;  // keeps the product below from overflowing
    int64_t work = std::min(backlog, kMost) * kSecondsAMinute;
    int64_t each = scaling.messagesPerWorker * scaling.drainTargetSeconds;
    return std::clamp(work / each + (work % each > 0 ? 1 : 0), scaling.minReplicas,
                      scaling.maxReplicas);
}

bool needsMoreThanMaximum(const api::WorkerScaling& scaling, int64_t backlog) {
    auto wider = scaling;
    ++wider.maxReplicas;
    return workersNeeded(wider, backlog) > scaling.maxReplicas;
}

Count workersFor(const api::WorkerScaling& scaling, std::optional<int64_t> backlog,
                 const Count& present, base::WallTime now) {
    int64_t allowed = std::clamp(present.replicas, scaling.minReplicas, scaling.maxReplicas);
    if (!backlog) {
        return {.replicas = allowed, .history = present.history};
    }
    int64_t wish = workersNeeded(scaling, *backlog);
    auto span = spanIn(present.history);
    if (wish < allowed) {
        return fewer(scaling, wish, allowed, span, now);
    }
    if (!span || isOver(scaling, *span, now)) {
        return {.replicas = wish};
    }
    span->most = std::max(span->most, wish);
    return {.replicas = wish, .history = span->text()};
}

std::optional<base::WallTime> cooldownEnd(const api::WorkerScaling& scaling,
                                          const std::string& history) {
    auto span = spanIn(history);
    return span ? std::optional(endOf(scaling, *span)) : std::nullopt;
}

bool cooldownIsOver(const api::WorkerScaling& scaling, const std::string& history,
                    base::WallTime now) {
    auto span = spanIn(history);
    return scaling.cooldownSeconds == 0 || (span && isOver(scaling, *span, now));
}

}  // namespace plan
