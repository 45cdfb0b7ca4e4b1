// Detects chaos experiments and schedules that Velero has restored from a backup. They start no run
// until their spec changes, because nobody chose the moment of the restore for a fault.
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
    bool holds = false;      // the spec is unchanged since the restore; not saved in the status
    void declare(api::StatusFields& f);
};

// Returns which Velero restore, if any, wrote this experiment or schedule. `stored` is the previous
// result, from the status. `seenBefore` is true if the controller has reconciled the object before.
// A new value of kRestoreLabel then means that a restore has just overwritten the object.
api::Part<Restore> restoreOf(const base::Json& object, const Restore& stored, bool seenBefore);

// Returns the condition message for a restored experiment or schedule that starts no runs.
std::string restoredMessage(const base::Json& object, const std::string& resource);

}  // namespace chaos
