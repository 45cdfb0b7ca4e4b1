// Decides which request an open-loop load sends next, when the load consists of journeys (sequences
// of requests by one visitor). The class does no I/O, reads no clock, and is not thread-safe.
//
//   journeys.due(intended);                      // at the load's fixed rate
//   while (auto call = journeys.next(now)) { send it }
//   if (auto outcome = journeys.finished(call, reply, now, wall)) { record it }
//
// A due request continues a journey whose last step succeeded, or begins a new one, chosen by
// weight. The request rate therefore does not depend on the number of steps.
//
// A session serves one journey at a time, and is then reused. If all sessions are busy, another
// visitor logs in. Logins are expensive, so several run at once only while the unanswered requests
// need more sessions than exist. Requests that may merely be queued behind those logins do not
// count, or each login would cause more. Other requests wait for a session, and their timeout
// starts when they get one. If no further login is allowed, journeys share a session and are
// counted, because sending less would hide the site's errors. While there is no session at all, one
// login runs, and requests fail if they wait longer than their timeout.
//
// Sites limit logins. A login that is rejected while other sessions work is therefore no failure.
// The request is resent with a shared session, and no visitor logs in for a minute.
#pragma once

#include <chrono>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "chaos/probe/journey_step.h"
#include "chaos/probe/recorder.h"

namespace chaos::probe {

// The maximum number of concurrent logins of one journey. Each failed login lowers the limit, so
// that password hashing does not keep a site overloaded.
inline constexpr size_t kMaxLogins = 32;
// The maximum total server time of the concurrent logins. With more, password hashing would turn a
// short stall into timeouts that would be blamed on the fault.
inline constexpr std::chrono::seconds kMaxLoginWork{6};

struct Script {
    api::ChaosJourney journey;
    Values secrets = {};  // by placeholder, such as "secret.password"
    // Called when a journey ends, with its captured values. `failure` names the failed step and its
    // outcome, and is empty on success.
    std::function<void(const std::string& failure, const Values& values)> onEnd = {};
};

class Journeys {
  public:
    using Micros = std::chrono::microseconds;
    struct Visit;
    struct Call {
        Micros intended;
        Micros timeout;  // counted from `intended`
        StepRequest request;
        std::shared_ptr<Visit> visit;
        std::string step = {};  // the name as "JOURNEY/STEP"
    };

    // `scripts` must not be empty, and `recorder` must outlive this object. Every {{unique}} value
    // begins with `uniquePrefix`.
    Journeys(const std::vector<Script>& scripts, Headers common, std::string uniquePrefix,
             Recorder& recorder);

    // Queues a request that is due at `intended`. Call Recorder::sent for that time first.
    void due(Micros intended);
    // Returns the next request to send, if any. Also records requests that timed out while waiting.
    std::optional<Call> next(Micros now);
    // Returns the request's outcome, which also depends on the values that it had to capture.
    // Returns nullopt if the request was queued again.
    std::optional<Outcome> finished(const Call& call, const Reply& reply, Micros now,
                                    base::WallTime wall);

  private:
    struct Session {
        CookieJar cookies;
        Values values;
        int64_t visits = 0;  // the number of visits that use the session now
        bool hasWorked = false;
    };
    struct Track {
        Script script;
        int64_t credit = 0;  // the journey's credit in the weighted round robin
        std::deque<Micros> waiting = {};
        std::vector<std::shared_ptr<Session>> sessions = {};  // the least recently used first
        size_t logins = 0;                                    // the number of logins in progress
        size_t loginLimit = kMaxLogins;
        size_t requestsDue = 0;
        // The steps in flight. Each key is `requestsDue` at the time of sending, and each value is
        // the time until which logins may delay the step.
        std::multimap<size_t, Micros> unanswered = {};
        std::optional<Micros> loginCost = {};  // the slowest step of the quickest login
        Micros noLoginBefore{0};               // no login starts earlier, unless no session is left

        size_t sessionsNeeded(Micros now) const;
        bool mayAddLogin() const;
        Micros workOf(size_t count) const;
    };

    size_t nextByWeight();
    std::shared_ptr<Visit> visitFor(size_t index, Micros now);
    void expire(Track& track, Micros now);
    Outcome judge(const Call& call, const Reply& reply);
    bool isRejectedLogin(const Visit& visit, Outcome outcome) const;
    void end(const Call& call, const Reply& reply, Outcome outcome);

    std::vector<Track> tracks_;
    std::deque<std::shared_ptr<Visit>> betweenSteps_;
    Headers common_;
    std::string uniquePrefix_;
    int64_t begun_ = 0;
    Recorder& recorder_;
};

}  // namespace chaos::probe
