#include "plan/database/preparation.h"

#include "plan/stateful/operation.h"

namespace plan {

std::string preparationOf(const DatabaseMember& member) {
    const auto& step = member.tags.preparing;
    if (step == "Checkpoint") {
        return "waiting for " + member.name + " to write a checkpoint; clients are served";
    }
    if (step == "Replay") {
        return "waiting for the standbys of " + member.name +
               " to replay their WAL; clients are served";
    }
    return "";
}

std::string switchoverRefusalOf(const DatabaseMember& member) {
    if (member.tags.preparing != "ReplayTooSlow") {
        return "";
    }
    return "the synchronous standby replays WAL no faster than " + member.name +
           " writes it, and writes would stop until it has caught up: try again with fewer "
           "writes, or end long queries on the standby";
}

void reportPreparation(const Cluster& db, const DatabaseCluster& cluster, base::WallTime now,
                       TierState& out) {
    for (const auto& member : cluster.members) {
        if (const auto text = preparationOf(member) + switchoverRefusalOf(member); !text.empty()) {
            reportObserved(db.app,
                           {.kind = OperationKind::Preparation,
                            .set = db.name(),
                            .step = member.tags.preparing,
                            .message = text},
                           now, out);
            return;
        }
    }
}

}  // namespace plan
