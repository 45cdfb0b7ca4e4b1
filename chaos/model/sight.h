// Handles gaps in the controller's observation, caused by a restart, a leader change, an
// unresponsive API server or a slow driver. An event that is first seen after a gap happened at
// some time within it. A moment therefore has an earliest and a latest time, and a duration has two
// bounds. If a limit lies between the bounds, it is unknown whether the limit was met.
#pragma once

#include <optional>
#include <string>

#include "chaos/model/status.h"

namespace chaos::run {

// A longer interval between two polls is a gap. Polls are normally at most a second apart, plus the
// time for the reads.
inline constexpr std::chrono::seconds kMaxPollInterval{3};

// Records a poll at `now`, and any gap before it. `last` is this process's last poll whose result
// was saved; without one, only the status counts. A clock that goes back sets status.clockProblem.
void noteLook(Status& status, std::optional<base::WallTime> last, base::WallTime now);

struct Moment {
    base::WallTime earliest;
    base::WallTime latest;
};
// Returns the bounds of an event that was first seen at `at`.
Moment seenAt(const Status& status, base::WallTime at);
// Returns the bounds of the start of a state that has been seen to hold since `at`. The state may
// have been lost and regained in a later gap.
Moment lastingSince(const Status& status, base::WallTime at);

struct Span {
    int64_t atLeast = 0;  // milliseconds
    int64_t atMost = 0;
    bool operator==(const Span&) const = default;
};
// Returns the bounds of the time between two moments, never negative, or nullopt if one is missing.
std::optional<Span> between(const std::optional<Moment>& from, const std::optional<Moment>& to);

// Describes the longest gap for a message, or returns "" if there was no gap.
std::string unwatched(const Status& status);

}  // namespace chaos::run
