// Decides which of several conflicting runs goes first. An application has one run at a time, and
// the whole cluster has one zone outage at a time.
//
// The run in the later phase goes first, then the older one, then by name, so all runs agree on the
// order. A run blocks no other if it has finished, is paused and has not begun, or is deleted and
// has reverted its fault.
#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <vector>

#include "base/json_fwd.h"
#include "chaos/model/seen.h"

namespace chaos::run {

struct Contender {
    std::string name;
    std::string app;
    std::string createdAt;  // a metav1.Time, which sorts correctly as text
    Phase phase = Phase::Pending;
    bool deleting = false;  // the run is being deleted, and has nothing to revert
    std::string namespace_{};
    bool closesZone = false;  // if true, the run conflicts with all others that close a zone
    bool paused = false;      // the run is paused and still Pending
    std::optional<base::WallTime> abortAt{};
    bool holdsSomething = false;  // the run has effects that must be reverted
    bool switchesNodes = false;
};

// The message of a paused run's condition Complete. Other runs detect the pause by this message.
inline constexpr const char* kPausedMessage = "paused";
// A waiting run gives up once the run ahead is this overdue, so that it cannot inject days later.
inline constexpr std::chrono::minutes kStuckAfter{10};

Contender parseContender(const base::Json& run);

// Returns the name of a run that goes before `self`, or "" if `self` may start. A run in another
// namespace is named "namespace/name".
std::string goesFirst(const Contender& self, const std::vector<Contender>& others);

// A run of another namespace counts only from its start until its time limit, and afterwards while
// its zone may still be closed. So it cannot block others by being stuck.
bool isOverdueElsewhere(const Contender& self, const Contender& other, base::WallTime now);
bool countsFor(const Contender& self, const Contender& other, base::WallTime now);

// Sets `otherRun`, `otherRunIsStuck` and `waitingRun` in `seen`.
void noteContenders(const Contender& self, const std::vector<Contender>& others, base::WallTime now,
                    Seen& seen);

}  // namespace chaos::run
