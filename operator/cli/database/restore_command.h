// `kubectl scalableapp restore NAME [--time T] [--name NEW] [--swap]`: prints the manifest of a new
// application with the data of a backup, and the steps to replace the original. It changes nothing.
#pragma once

#include <string>

#include "api/scalable_app.h"
#include "base/result.h"
#include "cli/common/command.h"

namespace cli {

// The warning that a restore rewrites addresses only in the manifest, not in the data.
inline constexpr const char* kAddressesInData =
    "addresses in the data, such as webhooks, mail servers and the peers of a cluster, still lead "
    "to those of the original";

struct RestoreFlags {
    std::string name;
    std::string file;  // the manifest file of an application that no longer exists
    std::string time;
    std::string newName;
    std::string repository = {};  // the UID that names a folder in the bucket
    bool swap = false;
    bool allowDamaged = false;
};

// Returns `app` with the UID of the backup repository that `--repository` names. Fails if there is
// no such repository, or if none is named and the application's own may hold an empty database.
base::Result<api::ScalableApp> withChosenRepository(api::ScalableApp app, const std::string& uid);

// Pins the image in `database`, the spec of a new application that gets the data of `app`, if the
// operator's default image does not fit that data.
void keepImageOfData(const api::ScalableApp& app, base::Json& database);

// Returns the manifest that restores a backup. Fails if the application has no backup for that
// time.
base::Result<base::Json> restoreManifest(const base::Json& object, const api::ScalableApp& app,
                                         const RestoreFlags& flags);

// Returns YAML comments about the copy of the bucket's files that a restore to `time` uses. `list`
// is the response of operator/patroni/backup/files/request.py for that time, or null.
std::string filesNote(const api::ScalableApp& app, const std::string& time, const base::Json& list);

int restoreCommand(const Globals& globals, const RestoreFlags& flags);

}  // namespace cli
