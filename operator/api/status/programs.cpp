#include "api/status/programs.h"

namespace api {

void CopyStatus::declare(StatusFields& f) {
    f.word("step", step, "How far the copy is.", StatusText{63});
    f.boolean("masked", masked, "Whether `copy.mask` has succeeded on its data.");
    f.word("isolation", isolation,
           "The state of its isolation. `Opened`: another NetworkPolicy allows more. `Off`: "
           "`copy.isolated` is false.");
    f.text("job", job, {63}, "The Job that runs `copy.mask`.");
    f.text("expiresAt", expiresAt, kDateTime, "When its pods and PVCs are removed.");
}

void JobsStatus::declare(StatusFields& f) {
    f.number("scheduled", scheduled, kSmallCount, "Number of scheduled jobs.");
    f.number("failing", failing, kSmallCount,
             "Number of jobs whose last run failed or cannot start.");
    f.nonZero("finishing", finishing, kSmallCount,
              "Number of jobs that were removed from the spec and are still finishing a run.");
}

}  // namespace api
