// Decides what `release rollback` changes.
//
//   auto rollback = cli::planRollback(app, plan::recordedReleases(store), 0);
//   client.patch(type, key, kube::PatchType::JsonPatch, rollback->patch, {});
//
// Thread safety: pure functions.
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
    // "web.image: shop:2 -> shop:1". Variables and arguments have no values: they may be secret.
    std::vector<std::string> changes = {};
    std::vector<std::string> notes = {};  // what it does not undo
    int64_t brokenBy = 0;  // a later release whose migration broke the statements of this one
    std::string missingTiers =
        {};  // "`cache`, `queue`": the release had them, and the spec does not
    base::Json patch = base::Json::array();  // RFC 6902; it fails if the spec has changed since
};

// `number` 0: the newest release that was rolled out, not rolled back, and differs from the spec.
// `store` (plan/release/stored.h) has the settings of dropped data tiers while these still run.
// Error: there is no such release, it would change nothing, or the spec would be invalid.
base::Result<SettingsRollback> planRollback(const base::Json& app,
                                            const std::vector<plan::RecordedRelease>& releases,
                                            int64_t number, const base::Json* store = nullptr);

}  // namespace cli
