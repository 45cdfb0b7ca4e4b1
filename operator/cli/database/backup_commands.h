// `kubectl scalableapp backup now|list|discard NAME`: asks the backup pod, which also answers while the
// database is down, and then the pod of the application's own bucket.
//
//   std::cout << cli::backupListText(answer);
//
// Thread safety: the main thread. Blocking: until the backup has finished.
#pragma once

#include <string>

#include "base/json_fwd.h"
#include "cli/common/command.h"

namespace cli {

struct BackupFlags {
    std::string name;
    bool full = false;
    bool yes = false;
    bool lastSound = false;
};

// The table of `otherRepositories` in such a list or in `status.backup`; empty if there are none.
std::string otherRepositoriesText(const base::Json& list);

int backupNowCommand(const Globals& globals, const BackupFlags& flags);
int backupListCommand(const Globals& globals, const BackupFlags& flags);
int backupDiscardCommand(const Globals& globals, const BackupFlags& flags);

// `list`: the answer of operator/patroni/backup/request.py, with its `location`.
std::string backupListText(const base::Json& list);

// `list`: the answer of operator/patroni/backup/files/request.py, or an `error`.
std::string fileListText(const base::Json& list);

}  // namespace cli
