// What can be restored, and whether backups and the WAL archive keep up.
//
//   TierState state = plan::backupState(db, observed);
//
// The tier is always settled: the application works without backups, and a first one can take hours.
// Its conditions and the message of Ready report what is wrong. Thread safety: pure function.
#pragma once

#include "plan/backup/repository.h"

namespace plan {

inline constexpr const char* kBackupCondition = "BackupReady";
inline constexpr const char* kArchiveCondition = "ArchiveHealthy";
inline constexpr const char* kRehearsalCondition = "RehearsalPassed";

}  // namespace plan
