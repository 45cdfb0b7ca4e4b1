// Decides what each request of an open-loop load is, when the load consists of journeys. It knows no
// socket and no clock.
//
//   journeys.due(intended);                      // at the load's fixed rate
//   while (auto call = journeys.next(now)) { send it }
//   recorder.finished(call.intended, journeys.finished(call, reply, wall), latency);
//
// A request that is due continues a journey whose last step has succeeded, or else begins one, by
// weight. The rate therefore stays that of requests, however many steps a journey has.
//
// A login is costly on purpose, so a journey has at most one in progress, and reuses its sessions. If
// all are in use, a further visitor logs in, up to kMaxSessions; beyond that, visitors share them.
// Only while there is no session at all does a request wait, and its timeout runs meanwhile.
// Thread safety: none; one thread owns it.
#pragma once

#include <chrono>
#include <deque>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "chaos/probe/journey_step.h"
#include "chaos/probe/recorder.h"

namespace chaos::probe {

inline constexpr size_t kMaxSessions = 16;

struct Script {
    api::ChaosJourney journey;
    Values secrets = {};  // by placeholder, such as "secret.password"
};

class Journeys {
  public:
    using Micros = std::chrono::microseconds;
    struct Visit;
    struct Call {
        Micros intended;
        Micros timeout;
        StepRequest request;
        std::shared_ptr<Visit> visit;
    };

    // `scripts` is not empty. Every {{unique}} begins with `uniquePrefix`. `recorder` outlives this.
    Journeys(const std::vector<Script>& scripts, Headers common, std::string uniquePrefix,
             Recorder& recorder);

    // After Recorder::sent for the same time.
    void due(Micros intended);
    // Also finishes, in the recorder, the requests that have waited for longer than their timeout.
    std::optional<Call> next(Micros now);
    // Returns the request's outcome, which also depends on the values that it had to capture.
    Outcome finished(const Call& call, const Reply& reply, base::WallTime now);

  private:
    struct Session {
        CookieJar cookies;
        Values values;
        int64_t visits = 0;  // that use it now
    };
    struct Track {
        Script script;
        int64_t credit = 0;  // of the weighted round robin
        std::deque<Micros> waiting = {};
        std::vector<std::shared_ptr<Session>> sessions = {};
        bool loggingIn = false;
    };

    size_t nextByWeight();
    std::shared_ptr<Visit> visitFor(size_t index);
    void expire(Track& track, Micros now);
    void end(const Call& call, const Reply& reply, bool failed);

    std::vector<Track> tracks_;
    std::deque<std::shared_ptr<Visit>> betweenSteps_;
    Headers common_;
    std::string uniquePrefix_;
    int64_t begun_ = 0;
    Recorder& recorder_;
};

}  // namespace chaos::probe
