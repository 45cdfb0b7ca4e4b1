// The state of the backup tier: what can be restored, and whether backups and WAL archiving keep
// up.
//
// The tier counts as settled even without a backup, because the application works without one, and
// a first backup can take hours. Its conditions and the message of Ready report problems.
#pragma once

#include "plan/backup/repository.h"

namespace plan {

inline constexpr const char* kBackupCondition = "BackupReady";
inline constexpr const char* kArchiveCondition = "ArchiveHealthy";
inline constexpr const char* kRehearsalCondition = "RehearsalPassed";

}  // namespace plan
