// Schedules the retries of the event recorder's failed requests. Not thread-safe.
//
// Pass each new request to take(), and send it if the result is Fate::Now. Also send each request
// that due() returns. Report the result of every send with done() or failed().
//
// A request gets twelve tries, with delays doubling from 0.5 s to 10 s, and does not hold up other
// events. While the server is unreachable, only one request is tried at a time, and the others use
// up no tries. A timeout, such as from a hanging webhook, pauses the events of that namespace for
// 30 s. The queue holds at most 1000 requests, and paused namespaces may fill only half of it.
#pragma once

#include <chrono>
#include <map>
#include <optional>
#include <string>

#include "base/clock.h"
#include "kube/errors.h"
#include "runtime/event_series.h"

namespace runtime {

class EventRetries {
  public:
    using Request = EventSeries::Request;
    enum class Fate {
        Now,    // the caller sends the request now
        Later,  // the request was queued, or merged into a queued one for the same event
        Full,   // dropped because the queue is full
    };

    Fate take(const Request& request, base::SteadyTime now);
    // Returns a request that is due for a retry, if any. Report its result with done() or failed().
    std::optional<Request> due(base::SteadyTime now) const;
    void done(const kube::ObjectKey& key);
    // Records a failed try. Returns false if the request will not be retried.
    bool failed(const Request& request, const kube::ApiError& error, base::SteadyTime now);
    // Makes all waiting requests due immediately, for use at shutdown.
    void rush();
    std::optional<base::SteadyTime> next() const;

  private:
    struct Waiting {
        Request request;
        int tries = 0;
        base::SteadyTime due;
    };

    base::SteadyTime pauseEndOf(const std::string& namespace_) const;

    std::map<kube::ObjectKey, Waiting> waiting_;
    std::map<std::string, base::SteadyTime> timedOut_;  // when each namespace's pause ends
    base::SteadyTime pausedUntil_{};  // when the pause for an unreachable server ends
};

}  // namespace runtime
