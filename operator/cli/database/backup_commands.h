// `kubectl scalableapp backup now|list|discard NAME`. The commands send a request to the backup
// pod, which works even while the database is down, and then to the pod of the application's own
// bucket.
#pragma once

#include <string>

#include "api/status/backup.h"
#include "base/json_fwd.h"
#include "cli/common/command.h"

namespace cli {

struct BackupFlags {
    std::string name;
    bool full = false;
    bool yes = false;
    bool lastSound = false;
};

// Formats `otherRepositories` of a backup list or of `status.backup`. Empty if there are none.
std::string otherRepositoriesText(const api::BackupStatus& backup);

int backupNowCommand(const Globals& globals, const BackupFlags& flags);
int backupListCommand(const Globals& globals, const BackupFlags& flags);
int backupDiscardCommand(const Globals& globals, const BackupFlags& flags);

// Formats the response of operator/patroni/backup/request.py, with `location` added to it.
std::string backupListText(const base::Json& list);

// Formats the response of operator/patroni/backup/files/request.py, or an object with an `error`.
std::string fileListText(const base::Json& list);

}  // namespace cli
