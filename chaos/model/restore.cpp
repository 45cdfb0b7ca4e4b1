#include "chaos/model/restore.h"

#include "base/json.h"
#include "chaos/topology/topology.h"

namespace chaos {

void Restore::declare(api::StatusFields& f) {
    f.text("name", name, {63}, "Name of the restore.");
    f.number("generation", generation, api::kCount,
             "Generation of the spec that was restored. It starts no run.");
}

api::Part<Restore> restoreOf(const base::Json& object, const Restore& stored, bool seenBefore) {
    Restore out{.name = topology::labelOf(object, kRestoreLabel)};
    if (out.name.empty()) {
        return {};
    }
    const auto generation = base::intAt(object, "/metadata/generation").value_or(1);
    if (generation > 1 && stored.name == out.name) {
        out.generation = stored.generation;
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
