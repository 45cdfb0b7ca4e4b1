// Folds repeats of an event into one Event object. It returns the API requests, and the caller
// sends them.
//
// The first occurrence creates the Event, and the second patches it into a series. Later ones are
// only counted. The count is sent every 30 minutes, and when the series ends after 6 minutes
// without a repeat. These rules are those of client-go's tools/events/event_broadcaster.go. Not
// thread-safe.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <tuple>
#include <vector>

#include "base/clock.h"
#include "base/json.h"
#include "runtime/events.h"

namespace runtime {

class EventSeries {
  public:
    struct Request {
        bool create = true;  // if false, the request is a merge patch of `key`
        kube::ObjectKey key;
        base::Json body;
    };

    EventSeries(std::string reportingController, std::string reportingInstance)
        : controller_(std::move(reportingController)), instance_(std::move(reportingInstance)) {}

    // Returns the request to send for this event, or nullopt if it is a repeat that was only
    // counted.
    std::optional<Request> add(const Event& event, base::SteadyTime now, base::WallTime wall);
    // Returns the requests that report counted repeats, for each series that is due or has ended.
    std::vector<Request> tick(base::SteadyTime now);
    // Returns a request that recreates an Event after a patch found it missing. The API server
    // deletes Events after an hour.
    std::optional<Request> recreate(const kube::ObjectKey& key, base::SteadyTime now,
                                    base::WallTime wall);
    // Records that a request failed. The next request for the same Event then includes the lost
    // update. That happens at the latest when the series of repeats ends.
    void unsent(const Request& request);
    size_t open() const { return series_.size(); }

  private:
    // The fields that make events repeats of each other. Unlike in client-go, they include a hash
    // of the message, because a series shows only its first message. A second database promotion
    // would otherwise not show which pod was promoted.
    using Kind = std::tuple<EventType, std::string, std::string, std::string, std::string,
                            kube::ObjectKey, std::string, size_t>;
    // The state of one series. Thousands are open at startup, so request bodies are rebuilt instead
    // of stored.
    struct Series {
        kube::ObjectKey key;
        std::string note;
        int64_t count = 1;
        int64_t sentCount = 1;
        bool there = true;  // whether the Event is believed to exist on the server
        base::WallTime firstWall;
        base::WallTime lastWall;
        base::SteadyTime lastSeen;
        base::SteadyTime lastSent;
    };

    Request whole(const Kind& kind, const Series& series) const;
    Request patch(Series& series, base::SteadyTime now) const;
    Request anew(const Kind& kind, Series& series, base::SteadyTime now) const;
    std::string newName(const std::string& object, base::WallTime wall);

    const std::string controller_;
    const std::string instance_;
    std::map<Kind, Series> series_;
    int64_t lastStamp_ = 0;
};

}  // namespace runtime
