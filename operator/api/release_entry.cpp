#include "api/release_entry.h"

#include "base/json.h"

namespace api {

using base::Json;

// The status can hold entries without `servedAt`, which stay until ten releases have followed. In
// those, `RolledBack` is also the outcome of a release that never served, and ended as the next began.
std::string releaseServedAt(const Json& entry, const Json* next) {
    const auto finishedAt = base::textAt(entry, "/finishedAt");
    const bool hasServed = isGoodRelease(entry) ||
                           (base::viewAt(entry, "/outcome") == "RolledBack" && next != nullptr &&
                            finishedAt != base::textAt(*next, "/startedAt"));
    return base::stringAt(entry, "/servedAt").value_or(hasServed ? finishedAt : "");
}

bool isGoodRelease(const Json& entry) {
    return base::viewAt(entry, "/outcome") == kReleasedOutcome;
}

}  // namespace api
