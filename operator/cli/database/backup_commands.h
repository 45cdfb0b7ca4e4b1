// `kubectl scalableapp backup now|list|discard NAME`. Each command sends its request to the
// database's backup pod, which works even while the database is down. If the files in `spec.bucket`
// are backed up too, the command then sends a request to the bucket's pod.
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

// Formats the list of other backup repositories found beside the application's own. Empty if none.
std::string otherRepositoriesText(const api::BackupStatus& backup);

int backupNowCommand(const Globals& globals, const BackupFlags& flags);
int backupListCommand(const Globals& globals, const BackupFlags& flags);
int backupDiscardCommand(const Globals& globals, const BackupFlags& flags);

// Formats the database's backups. `list` is the response of operator/patroni/backup/request.py, to
// which the caller has added the repository's `location`.
std::string backupListText(const base::Json& list);

// Formats the response of operator/patroni/backup/files/request.py, or an object with an `error`.
std::string fileListText(const base::Json& list);

}  // namespace cli
