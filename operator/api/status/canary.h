// The status of a canary release. canary.cpp describes each field.
#pragma once

#include <algorithm>
#include <chrono>

#include "api/status/fields.h"

namespace api {

SA_WORDS(CanaryStep, Idle, Waiting, AwaitingRegion, Starting, Testing, Suspended, Promoting,
         Promoted, Skipped, Withdrawing, Withdrawn);
SA_WORDS(CanaryDoubt, BadDraw, Inconclusive);

// The counts of one release's visitors. A visitor adds to each count at most once in a draw, which
// is a random assignment of visitors to the two releases.
struct VisitorCounts {
    int64_t visitors = 0;
    int64_t failed = 0;
    int64_t slow = 0;
    int64_t rejected = 0;
    int64_t waiting = 0;  // Not stored. Visitors whose first request has had no response yet.

    bool operator==(const VisitorCounts&) const = default;
    VisitorCounts& operator+=(const VisitorCounts& more);
    bool isAtLeastHalf(int64_t count) const { return 2 * count >= visitors; }
    void declare(StatusFields& f);
};

// All the state that the test of a release keeps. A time that is not set is the epoch.
struct CanaryStatus {
    CanaryStep step = CanaryStep::Idle;
    std::string release = {};
    std::string image = {};
    std::string reason = {};
    std::string message = {};
    base::WallTime since = {};
    int64_t replicas = 0;
    int64_t interruptions = 0;

    // The following fields are set once visitors are sent to the new release.
    int64_t percent = 0;
    base::WallTime startedAt = {};
    base::WallTime endsAt = {};
    base::WallTime shareUntil = {};
    base::WallTime redrawnAt = {};
    base::WallTime unansweredSince = {};    // set while the draw's outcome depends on open requests
    std::optional<CanaryDoubt> doubt = {};  // why visitors were assigned again; a good draw ends it
    Part<VisitorCounts> ofNew = {};
    Part<VisitorCounts> ofOld = {};

    // The last two releases that were rolled out completely. A return to them is not tested.
    std::string stableRelease = {};
    std::string previousRelease = {};
    // Not stored. Whether `libpqTimeouts: true` has the plain digest (plan/release/id_mark.h).
    bool timeoutsAreUnmarked = false;

    bool isAccepted() const;   // whether the release may replace the running one
    bool isWithdrawn() const;  // also true while the withdrawal is in progress
    bool isParked() const;     // whether the Deployment stays without pods to store this status
    bool hasShare() const;
    // Whether the result is unclear, so that the test continues beyond `endsAt`.
    bool isInDoubt() const { return doubt || unansweredSince != base::WallTime(); }
    base::WallTime drawnAt() const { return std::max(startedAt, redrawnAt); }
    // These return the ids by which the load balancers know the test and its current draw.
    int64_t test() const { return std::chrono::system_clock::to_time_t(startedAt); }
    int64_t draw() const { return std::chrono::system_clock::to_time_t(drawnAt()); }
    void declare(StatusFields& f);
};

}  // namespace api
