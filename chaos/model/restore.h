// An object that Velero has restored starts no fault until its spec changes, because nobody chose
// the time of the restore for one.
//
//   const auto restore = restoreOf(experiment, hasStatus);
//   if (restore.holds) { start nothing }
//   restore.writeTo(status);
//
// Thread safety: pure functions.
#pragma once

#include <cstdint>
#include <string>

#include "base/json_fwd.h"

namespace chaos {

inline constexpr const char* kRestoreLabel = "velero.io/restore-name";
inline constexpr const char* kRestored = "RestoredFromBackup";

struct Restore {
    std::string name;        // empty: the object has no such label
    int64_t generation = 0;  // that was restored; 0: it has been edited since
    bool holds = false;

    void writeTo(base::Json& status) const;
};

// `seenBefore`: the controller has reconciled the object, and would have recorded an earlier label.
// A restore can also update an object that exists.
Restore restoreOf(const base::Json& object, bool seenBefore);

// For the condition of an experiment or a schedule that is held.
std::string restoredMessage(const base::Json& object, const std::string& resource);

}  // namespace chaos
