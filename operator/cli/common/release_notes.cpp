#include "cli/common/release_notes.h"

#include "base/json.h"
#include "plan/recreate/programs.h"

namespace cli {

std::string noteOnInterruption(const api::ScalableApp& app) {
    return std::string(
               "this release interrupts the application (`web.rollout: Recreate`). Once its images "
               "are pulled, all web pods, workers and jobs stop, and visitors get ") +
           (app.hasLoadBalancerTier() ? "the maintenance page" : "no response") +
           " until a new web pod is ready";
}

std::vector<std::string> notesOnRollback(const base::Json& present, const base::Json& restored) {
    const auto from = api::parseScalableApp(present, api::UnknownFields::Ignore);
    const auto to = api::parseScalableApp(restored, api::UnknownFields::Ignore);
    std::vector<std::string> out;
    if (!from || !to) {
        return out;
    }
    // Many programs migrate the schema at startup, so this note does not depend on `migration`.
    if ((from->database || from->externalDatabase) && from->web.image != to->web.image) {
        out.push_back(std::string(kSchemaStays) + ", also if " + from->web.image +
                      " has changed it");
    }
    if (plan::interruptsFor(*from, *to)) {
        out.push_back(noteOnInterruption(*to));
    }
    return out;
}

}  // namespace cli
