// Detects objects that Velero has restored from a backup. Such an object starts no fault until its
// spec changes, because the time of a restore is not a deliberate choice for a fault.
#pragma once

#include <cstdint>
#include <string>

#include "api/status/fields.h"

namespace chaos {

inline constexpr const char* kRestoreLabel = "velero.io/restore-name";
inline constexpr const char* kRestored = "RestoredFromBackup";

struct Restore {
    std::string name = {};   // the value of kRestoreLabel
    int64_t generation = 0;  // the restored generation; 0 if the object was edited since
    bool holds = false;      // the spec is still the restored one; not stored
    void declare(api::StatusFields& f);
};

// Returns the object's restore state, which is absent without the label. `stored` is the state in
// its status. `seenBefore` says that the controller has reconciled the object before, and so would
// have recorded an earlier label. A restore can update an existing object.
api::Part<Restore> restoreOf(const base::Json& object, const Restore& stored, bool seenBefore);

// Returns the condition message for a restored experiment or schedule that starts no runs.
std::string restoredMessage(const base::Json& object, const std::string& resource);

}  // namespace chaos
