// Decides what each request of an open-loop load is, when the load consists of journeys. It knows no
// socket and no clock.
//
//   journeys.due(intended);                      // at the load's fixed rate
//   while (auto call = journeys.next(now)) { send it }
//   if (auto outcome = journeys.finished(call, reply, now, wall)) { record it }
//
// A request that is due continues a journey whose last step has succeeded, or else begins one, by
// weight. The rate therefore stays that of requests, however many steps a journey has.
//
// A session serves one journey at a time, and is then reused. If all are busy, a further visitor logs
// in. A login is costly on purpose, so several run at once only while the requests that the site has
// not answered yet need more sessions than there are. A request that may only be queued behind those
// logins does not count, or each login would cause more. Other requests wait for a session, and their
// timeout starts when they get one. Only if no further login is allowed do journeys share a session,
// and are counted: sending less would hide the site's errors. Without any session, one login runs,
// and requests that wait for it longer than their timeout fail.
//
// Sites limit logins. If one rejects a further login while it accepts other sessions, that is the
// probe's doing: the request is sent again with a shared session, and no visitor logs in for a minute.
// Thread safety: none; one thread owns it.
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

// Of one journey, in progress at once. Each login that fails lowers the limit, so that password
// hashes do not keep a site overloaded.
inline constexpr size_t kMaxLogins = 32;
// What those logins may cost the site together. With more, their password hashes would turn a short
// stall into timeouts, and the fault would get the blame.
inline constexpr std::chrono::seconds kMaxLoginWork{6};

struct Script {
    api::ChaosJourney journey;
    Values secrets = {};  // by placeholder, such as "secret.password"
    // Is told how each journey ended, with the values that it has captured. `failure`: the step and
    // its outcome; empty if the journey succeeded.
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
        std::string step = {};  // JOURNEY/STEP
    };

    // `scripts` is not empty. Every {{unique}} begins with `uniquePrefix`. `recorder` outlives this.
    Journeys(const std::vector<Script>& scripts, Headers common, std::string uniquePrefix,
             Recorder& recorder);

    // After Recorder::sent for the same time.
    void due(Micros intended);
    // Also finishes, in the recorder, the requests that have waited for longer than their timeout.
    std::optional<Call> next(Micros now);
    // Returns the request's outcome, which also depends on the values that it had to capture.
    // Empty: the request is due again.
    std::optional<Outcome> finished(const Call& call, const Reply& reply, Micros now,
                                    base::WallTime wall);

  private:
    struct Session {
        CookieJar cookies;
        Values values;
        int64_t visits = 0;  // that use it now
        bool hasWorked = false;
    };
    struct Track {
        Script script;
        int64_t credit = 0;  // of the weighted round robin
        std::deque<Micros> waiting = {};
        std::vector<std::shared_ptr<Session>> sessions = {};  // the least recently taken first
        size_t logins = 0;                                    // in progress
        size_t loginLimit = kMaxLogins;
        size_t requestsDue = 0;
        // Of the steps in flight, by `requestsDue` when each was sent: until when logins may delay it.
        std::multimap<size_t, Micros> unanswered = {};
        std::optional<Micros> loginCost = {};  // the slowest step of the quickest login
        Micros noLoginBefore{0};               // unless no session is left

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
