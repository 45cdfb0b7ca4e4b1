// One run per application at a time, and one outage of a zone in the whole cluster, whoever asks for
// it: who goes first.
//
//   std::string first = run::goesFirst({.name = "kill-2", .app = "shop", ...}, others);
//   if (!first.empty()) { wait for it }
//
// A run that has gone further goes first; of two that are equally far, the older one (then by
// name), so that any two runs agree on it whoever looks. Finished runs stand in nobody's way,
// nor do paused ones that have not begun, and deleted ones whose fault is taken back.
// Thread safety: pure.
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
    std::string createdAt;  // metav1.Time: ordered as text
    Phase phase = Phase::Pending;
    bool deleting = false;  // and holds nothing
    std::string namespace_{};
    bool closesZone = false;  // and so stands in the way of each other one that does
    bool paused = false;      // and Pending
    std::optional<base::WallTime> abortAt{};
    bool holdsSomething = false;  // that has to be given back
    bool switchesNodes = false;
};

// The message of the condition Complete of a paused run, by which other runs know of its pause.
inline constexpr const char* kPausedMessage = "paused";
// A run that waits gives up once the one before it is this late, so that it cannot strike days later.
inline constexpr std::chrono::minutes kStuckAfter{10};

Contender parseContender(const base::Json& run);

// The name of a run that goes before `self`, as "namespace/name" where it is in another one; empty: it
// is our turn.
std::string goesFirst(const Contender& self, const std::vector<Contender>& others);

// A run of another namespace counts only from its start until its time limit, and afterwards while
// its zone may still be closed. So it cannot block others by being stuck.
bool isOverdueElsewhere(const Contender& self, const Contender& other, base::WallTime now);
bool countsFor(const Contender& self, const Contender& other, base::WallTime now);

// Sets `otherRun`, `otherRunIsStuck` and `waitingRun`.
void noteContenders(const Contender& self, const std::vector<Contender>& others, base::WallTime now,
                    Seen& seen);

}  // namespace chaos::run
