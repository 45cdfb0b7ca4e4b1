#include "chaos/model/restore.h"

#include "base/json.h"
#include "chaos/topology/topology.h"

namespace chaos {

void Restore::writeTo(base::Json& status) const {
    if (!name.empty()) {
        status["restored"] = {{"name", name}, {"generation", generation}};
    }
}

Restore restoreOf(const base::Json& object, bool seenBefore) {
    Restore out{.name = topology::labelOf(object, kRestoreLabel)};
    if (out.name.empty()) {
        return out;
    }
    const auto generation = base::intAt(object, "/metadata/generation").value_or(1);
    if (generation > 1 && base::textAt(object, "/status/restored/name") == out.name) {
        out.generation = base::intAt(object, "/status/restored/generation").value_or(0);
    } else if (generation == 1 || seenBefore) {
        out.generation = generation;
    }
    out.holds = out.generation == generation;
    return out;
}

std::string restoredMessage(const base::Json& object, const std::string& resource) {
    return "it was restored from a backup, and starts no run until its spec changes; to continue: "
           "kubectl label -n " +
           base::textAt(object, "/metadata/namespace") + " " + resource + " " +
           base::textAt(object, "/metadata/name") + " " + kRestoreLabel + "-";
}

}  // namespace chaos
