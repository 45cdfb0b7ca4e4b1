// The progress of a release with `web.rollout: Recreate`. It is kept on the ControllerRevision that
// stores the releases, so that the stopped old release is not started again after an operator
// restart or a loss of the status.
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
    std::string programs = {};                    // a hash of the new release's pod settings
    std::string stoppedAt = {};                   // when the old pods had stopped (RFC 3339)
    bool hasRun = false;                          // whether new code has run since `stoppedAt`
    std::map<std::string, int64_t> webPods = {};  // each web Deployment's replicas before the stop
    bool operator==(const RecreateRecord&) const = default;
};

RecreateRecord recreateRecordIn(const Observed& observed);

// Returns the patch that saves `record` on the releases' ControllerRevision, or nothing if that
// object is missing or already has the record.
std::optional<Patch> patchToRecord(const RecreateRecord& record, const Observed& observed);

}  // namespace plan
