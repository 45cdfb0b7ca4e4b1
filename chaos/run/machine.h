// The state machine of a run. next() is a pure function from the run and the observed state to the
// new status and the actions to take. The current time and randomness come in through `Seen`.
//
//   Pending -> Predicting -> SteadyState -> Injecting -> Observing -> Reverting -> Verifying -> Done
//
//   for (;;) {
//       run::Step step = run::next(run, seen);
//       if (step.status != run.status) { write it; stop here if that fails }
//       execute step.actions, and read the cluster again, with their results in `seen.results`
//   }
//
// This order makes a run crash-safe. The status is saved before any action that follows from it,
// and every action is idempotent: pods have fixed names, deletes carry a UID, and patches carry a
// resourceVersion. Another process can therefore continue after any write. Nothing is injected
// twice, the effects to revert are always known, and lost evidence makes the verdict Inconclusive.
//
// A run has a finalizer from before its first effect until its last effect is reverted. If it is
// deleted in that time, it only reverts. After kFinalizerTimeout it drops the finalizer anyway, and the sweep
// (controller/sweep.h) does the rest. A deleted run without the finalizer does nothing.
//
// If a missing permission blocks a read, the user has until the end of the run or the fault to
// grant it. After that the run reverts the fault without that data, and proves nothing.
//
// The machine knows no fault by name, and uses only the interface in faults/fault.h.
#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <vector>

#include "chaos/model/seen.h"

namespace chaos::run {

struct Note {
    bool warning = false;
    std::string reason;  // the event's reason, in CamelCase
    std::string text;
};

struct Step {
    Status status;
    std::vector<Action> actions;
    std::vector<Note>
        notes;  // events for the run and the application, to emit after the status is saved
    // the delay until the cluster is read again; empty to wait for a change
    std::optional<std::chrono::milliseconds> lookAgain;
    std::vector<std::string> tenantsOf;  // the nodes whose pods the next read must list
};

Needs needs(const Run& run);
// Like needs(), but lists only what must be read to revert the fault. It is the fallback when the
// API server forbids one of the other reads.
Needs needsToRevert(const Run& run);
Step next(const Run& run, const Seen& seen);

// How long the probe pod may take to start before the run stops waiting for it.
inline constexpr std::chrono::seconds kProbeStart{60};
// How long the probe's results for its last seconds may take to appear in its log.
inline constexpr std::chrono::seconds kProbeLag{12};
// How long the ledger (the pod that makes test writes) may take to verify them at the end.
inline constexpr std::chrono::seconds kLedgerLag{40};
// How long a deleted run waits for its effects to be reverted before it drops its finalizer.
inline constexpr std::chrono::seconds kFinalizerTimeout{60};

}  // namespace chaos::run
