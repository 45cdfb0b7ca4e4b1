// The state of the backup tier: what can be restored, and whether backups and WAL archiving keep
// up.
//
// The application can be Ready without a backup, because it works without one, and a first backup
// can take hours. Problems show in the conditions below and in the Ready condition's message.
#pragma once

#include "plan/backup/repository.h"

namespace plan {

inline constexpr const char* kBackupCondition = "BackupReady";
inline constexpr const char* kArchiveCondition = "ArchiveHealthy";
inline constexpr const char* kRehearsalCondition = "RehearsalPassed";

}  // namespace plan
