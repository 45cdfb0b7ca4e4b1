// The part of a ChaosRun's status (chaos/model/status.h) that the operator needs. It is much
// cheaper to read than the whole status.
#pragma once

#include "api/status/fields.h"

namespace api {

SA_WORDS(ChaosPhase, Pending, Predicting, SteadyState, Injecting, Observing, Reverting, Verifying,
         Done);

struct ChaosProgress {
    ChaosPhase phase = ChaosPhase::Pending;
    std::optional<base::WallTime> startedAt = {};  // when the run left Pending
    std::optional<base::WallTime> abortAt = {};

    bool operator==(const ChaosProgress&) const = default;
    bool isDone() const { return phase == ChaosPhase::Done; }
    void declare(StatusFields& f) {
        f.word("phase", phase, "Phase of the run.");
        f.time("startedAt", startedAt, "When the run started.");
        f.time("abortAt", abortAt, "Hard deadline of the run.");
    }
};

}  // namespace api
