#include "runtime/event_retries.h"

#include <algorithm>

namespace runtime {
namespace {

using namespace std::chrono_literals;

constexpr int kTries = 12;  // as many as client-go's recorder has
constexpr std::chrono::milliseconds kFirstRetryPause = 500ms;
constexpr std::chrono::milliseconds kLongestRetryPause = 10s;
constexpr std::chrono::milliseconds kRestAfterTimeout = 30s;
constexpr size_t kMost = 1000;

std::chrono::milliseconds pauseAfter(int tries, const kube::ApiError& error) {
    auto pause = kFirstRetryPause;
    for (int i = 1; i < tries && pause < kLongestRetryPause; ++i) {
        pause *= 2;
    }
    return std::max<std::chrono::milliseconds>(std::min(pause, kLongestRetryPause),
                                               error.retryAfter.value_or(0s));
}

}  // namespace

base::SteadyTime EventRetries::pauseEndOf(const std::string& namespace_) const {
    const auto own = timedOut_.find(namespace_);
    return own == timedOut_.end() ? pausedUntil_ : std::max(pausedUntil_, own->second);
}

EventRetries::Fate EventRetries::take(const Request& request, base::SteadyTime now) {
    if (auto known = waiting_.find(request.key); known != waiting_.end()) {
        // A patch that overtook its create would find nothing to patch.
        known->second.request.body.update(request.body);
        return Fate::Later;
    }
    if (now >= pauseEndOf(request.key.namespace_)) {
        return Fate::Now;
    }
    if (waiting_.size() >= (now < pausedUntil_ ? kMost : kMost / 2)) {
        return Fate::Full;
    }
    waiting_[request.key] = {.request = request, .tries = 0, .due = pausedUntil_};
    return Fate::Later;
}

std::optional<EventRetries::Request> EventRetries::due(base::SteadyTime now) const {
    if (now < pausedUntil_) {
        return std::nullopt;
    }
    for (const auto& [key, waiting] : waiting_) {
        if (waiting.due <= now && pauseEndOf(key.namespace_) <= now) {
            return waiting.request;
        }
    }
    return std::nullopt;
}

void EventRetries::done(const kube::ObjectKey& key) {
    waiting_.erase(key);
}

bool EventRetries::failed(const Request& request, const kube::ApiError& error,
                          base::SteadyTime now) {
    if (error.is(kube::ErrorKind::Timeout)) {
        std::erase_if(timedOut_, [&](const auto& rest) { return rest.second <= now; });
        timedOut_[request.key.namespace_] = now + kRestAfterTimeout;
    }
    if (!waiting_.contains(request.key) && waiting_.size() >= kMost) {
        return false;
    }
    auto& waiting = waiting_[request.key];
    waiting.request = request;
    ++waiting.tries;
    auto pause = pauseAfter(waiting.tries, error);
    waiting.due = now + pause;
    if (error.is(kube::ErrorKind::Unreachable)) {
        pausedUntil_ = waiting.due;
    }
    if (!error.transient() || waiting.tries >= kTries) {
        waiting_.erase(request.key);
        return false;
    }
    return true;
}

void EventRetries::rush() {
    pausedUntil_ = {};
    for (auto& [key, waiting] : waiting_) {
        waiting.due = {};
    }
}

std::optional<base::SteadyTime> EventRetries::next() const {
    std::optional<base::SteadyTime> out;
    for (const auto& [key, waiting] : waiting_) {
        auto due = std::max(waiting.due, pauseEndOf(key.namespace_));
        out = out ? std::min(*out, due) : due;
    }
    return out;
}

}  // namespace runtime
