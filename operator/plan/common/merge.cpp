#include "plan/common/merge.h"

#include <utility>

#include "plan/common/requeue.h"

namespace plan {

void refusePart(Cause problem, TierIntents& out) {
    if (!out.problemOfPart) {
        out.problemOfPart = std::move(problem);
    }
}

// NOLINTNEXTLINE(performance-unnecessary-value-param): it is moved from through the bindings
void mergeIntents(TierIntents part, TierIntents& out) {
    // This line stops compiling when TierIntents gets a new field, so no field can be forgotten.
    auto& [objects, secrets, commands, scales, annotations, patches, events, replaced, staying,
           problem, problemOfPart, requeueAfter] = part;
    append(std::move(secrets), out.secrets);
    if (problem) {
        refusePart(std::move(*problem), out);
        return;
    }
    append(std::move(objects), out.objects);
    append(std::move(commands), out.commands);
    append(std::move(scales), out.scales);
    append(std::move(annotations), out.annotations);
    append(std::move(patches), out.patches);
    append(std::move(events), out.events);
    append(std::move(replaced), out.replaced);
    append(std::move(staying), out.staying);
    sooner(out.requeueAfter, requeueAfter);
    if (problemOfPart) {
        refusePart(std::move(*problemOfPart), out);
    }
}

}  // namespace plan
