// Finds the release that fits restored data, which is the release that served at the restored
// moment. A later release may have the migration, worker or job that damaged the data.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "base/clock.h"
#include "base/json.h"
#include "plan/release/release_record.h"

namespace cli {

struct RestoredRelease {
    // The application with the release's settings. It has a `migration` only if that is known to be
    // the last migration that had run by the restored moment.
    base::Json object;
    std::vector<std::string> notes = {};  // notes for the user, as whole sentences
};

// Returns the time up to which a restore has all changes, if known. An empty `targetTime` means the
// end of the archive. `restored` is the new application, or {} if it does not exist yet.
std::optional<base::WallTime> restoredMoment(const base::Json& app, const std::string& targetTime,
                                             const base::Json& restored);

// Returns the release at `moment`. Pass no `records` if they belong to another database's history.
RestoredRelease releaseAt(const base::Json& app, const std::vector<plan::RecordedRelease>& records,
                          std::optional<base::WallTime> moment);

}  // namespace cli
