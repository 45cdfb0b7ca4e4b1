// `kubectl scalableapp restore NAME [--time T] [--name NEW] [--swap]`: prints the manifest of a new
// application with the data of a backup, and the steps to swap. It changes nothing.
//
//   auto manifest = cli::restoreManifest(object, app, flags);
//
// Thread safety: pure functions, but for the command.
#pragma once

#include <string>

#include "api/scalable_app.h"
#include "base/result.h"
#include "cli/common/command.h"

namespace cli {

// Only the manifest is rewritten for the new application.
inline constexpr const char* kAddressesInData =
    "addresses in the data, such as webhooks, mail servers and the peers of a cluster, still lead "
    "to those of the original";

struct RestoreFlags {
    std::string name;
    std::string file;  // a manifest, for an application that no longer exists
    std::string time;
    std::string newName;
    std::string repository = {};  // the UID that names a folder in the bucket
    bool swap = false;
    bool allowDamaged = false;
};

// The application as the owner of the repository that `--repository` names. Error: there is no such
// repository, or the user has to choose because the application's own may be of an empty database.
base::Result<api::ScalableApp> withChosenRepository(api::ScalableApp app, const std::string& uid);

// Names the image in the `database` of a new application that gets the data of `app`, if the
// operator's default does not fit that data.
void keepImageOfData(const api::ScalableApp& app, base::Json& database);

// Error: the application has no backups, or by its status none for that time.
base::Result<base::Json> restoreManifest(const base::Json& object, const api::ScalableApp& app,
                                         const RestoreFlags& flags);

// Comment lines about the copy of the files that a restore to `time` gets. `list`: the answer of
// operator/patroni/backup/files/request.py for that time; null if there is none.
std::string filesNote(const api::ScalableApp& app, const std::string& time, const base::Json& list);

int restoreCommand(const Globals& globals, const RestoreFlags& flags);

}  // namespace cli
