// The release that fits restored data: the one that served at the restored moment. A later one may
// have the migration, worker or job that did the damage.
//
//   auto release = cli::releaseAt(object, recordedReleases, moment);
//   cli::swapManifest(release.object, ...);
//
// Thread safety: pure functions.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "base/clock.h"
#include "base/json.h"
#include "plan/release/release_record.h"

namespace cli {

struct RestoredRelease {
    // The application with that release. It has a `migration` only if that is known to be the last
    // one that had run by then.
    base::Json object;
    std::vector<std::string> notes = {};  // whole sentences
};

// The time up to which a restore has all changes. `targetTime` empty: the end of the archive.
// `restored`: the new application, or {} if it does not exist yet. Empty: not known.
std::optional<base::WallTime> restoredMoment(const base::Json& app, const std::string& targetTime,
                                             const base::Json& restored);

// `records` is empty if the history of `app` is not that of the restored database.
RestoredRelease releaseAt(const base::Json& app, const std::vector<plan::RecordedRelease>& records,
                          std::optional<base::WallTime> moment);

}  // namespace cli
