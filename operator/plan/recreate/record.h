// The progress of a release with `web.rollout: Recreate`. It is an annotation of the release store,
// so that neither a restart of the operator nor a lost status starts the previous release again.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "api/scalable_app.h"
#include "plan/types.h"

namespace plan {

struct RecreateRecord {
    std::optional<api::RecreateStep> step = {};
    std::string programs = {};                    // the id of the programs whose images were pulled
    std::string stoppedAt = {};                   // RFC 3339
    bool hasRun = false;                          // whether a program has started since `stoppedAt`
    std::map<std::string, int64_t> webPods = {};  // the count of each Deployment before the stop
    bool operator==(const RecreateRecord&) const = default;
};

RecreateRecord recreateRecordIn(const Observed& observed);

// Returns the patch that stores `record`, or nothing if the store already has it or does not exist yet.
std::optional<Patch> patchToRecord(const RecreateRecord& record, const Observed& observed);

}  // namespace plan
