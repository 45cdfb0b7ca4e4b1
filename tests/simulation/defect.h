// Bugs that a test can plant, to verify that the simulation detects them.
#pragma once

namespace simulation {

enum class Defect {
    None,
    ForgetsDirty,        // A change that arrives while its key is reconciled is dropped.
    RunsTwice,           // A second queue hands out the same keys.
    SkipsGate,           // A key is reconciled before the cache shows its own writes.
    Ignores410,          // A watch from an expired version continues without a new list.
    DeletesWithoutUid,   // A delete has no UID precondition.
    WritesWithoutLease,  // Mutating requests are sent without holding the lease.
    ClockSleeps,         // The lease's clock stands still while the process is suspended.
    ReleasesTooEarly,    // The lease is released before the workers have ended.
    ForgetsErrors,       // A failed reconcile counts as done.
    NoPace,              // A key that its own writes trigger again is not rate-limited.
    AlwaysWrites,        // The status is written even if it has not changed.
    LosesDeletions,      // Handlers are not notified of deleted objects.
    OverlooksStatus,     // The store misses changes that affect only a parent's status.
    TellsOldNews,        // Handlers are notified again of an object's previous version.
    NeverEnds,           // A process keeps watching after it was asked to terminate.
};

}  // namespace simulation
