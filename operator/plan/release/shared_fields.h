// The fields at the top of the spec that are part of a release. The record, the hold, the rollback
// and the canary's digest all go by this list.
//
//   for (const auto& field : plan::sharedReleaseFields()) { field.copy(recorded, planned); }
//
// A test walks over the schema, and fails for a field that is neither here, nor of the programs
// (release_settings.cpp), nor a named exception. Thread safety: constants.
#pragma once

#include <vector>

#include "api/scalable_app.h"
#include "base/json.h"

namespace plan {

// Whether a change of the field starts a canary test.
enum class InDigest {
    IfSet,   // the digests of applications without the field stay as they are
    Always,  // since the first digest (candidate.cpp), under a key of its own
    AsMark,  // only `libpqTimeouts`, which stored digests omit (id_mark.h)
    Never,
};

struct SharedReleaseField {
    const char* name;
    base::Json (*inSpec)(const api::ScalableApp& app);  // null: it is not set
    void (*copy)(const api::ScalableApp& from, api::ScalableApp& to);
    InDigest inDigest;
};

const std::vector<SharedReleaseField>& sharedReleaseFields();

}  // namespace plan
