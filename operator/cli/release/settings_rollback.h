// Computes the spec changes of `release rollback`.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "base/json.h"
#include "base/result.h"
#include "plan/release/release_record.h"

namespace cli {

struct SettingsRollback {
    int64_t number = 0;
    std::string image = {};
    // The changes, as in "web.image: shop:2 -> shop:1". Values that may be secret are left out.
    std::vector<std::string> changes = {};
    std::vector<std::string> notes = {};  // what the rollback does not undo
    int64_t brokenBy = 0;  // a later release whose migration broke this release's queries, or 0
    std::string missingTiers = {};  // data tiers that the old release had but the spec lacks
    base::Json patch = base::Json::array();  // a JSON patch that fails if the spec has changed
};

// Plans the rollback to release `number`. The number 0 selects the newest release that was rolled
// out, was not rolled back, and differs from the spec. Fails if there is no such release, nothing
// would change, or the spec would be invalid.
//
// A data tier, such as the database, is added back if it was removed from the spec but still runs.
// Its settings come from `store`, the ControllerRevision that stores the releases.
base::Result<SettingsRollback> planRollback(const base::Json& app,
                                            const std::vector<plan::RecordedRelease>& releases,
                                            int64_t number, const base::Json* store = nullptr);

}  // namespace cli
