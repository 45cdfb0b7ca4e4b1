#include "plan/release/kept_parts.h"

#include <algorithm>

#include "plan/common/children.h"
#include "plan/common/worker_routes.h"

namespace plan {
namespace {

using api::ScalableApp;

std::vector<WorkloadOfPart> workloadsOfParts(const ScalableApp& app, const std::string& tier) {
    std::vector<WorkloadOfPart> out;
    const auto addSet = [&](bool exists, const char* part, const char* suffix) {
        if (exists) {
            out.push_back({part, "statefulset", app.name + suffix});
        }
    };
    if (tier == "database") {
        addSet(app.database.has_value(), part_name::kDatabase, "-pg");
    } else if (tier == "queue") {
        addSet(app.queue.has_value(), part_name::kQueue, "-rabbitmq");
    } else if (tier == "bucket") {
        addSet(app.bucket && app.bucket->isOwn(), part_name::kBucket, "-bucket");
    } else if (tier == "cache" && app.cache) {
        const auto purpose = app.cache->purpose;
        addSet(purpose != api::CachePurpose::Session, part_name::kCacheRedis, "-redis");
        addSet(purpose != api::CachePurpose::Cache, part_name::kSessionRedis, "-sessions");
    } else if (tier == "workers") {
        for (const auto& worker : app.workers) {
            out.push_back(
                {"the worker " + worker.name, "deployment", workerName(app, worker.name)});
        }
    }
    return out;
}

Warning keepsRunning(const WorkloadOfPart& kept, const std::string& howLong) {
    return {.reason = "RemovalPending",
            .message = kept.part + " is no longer in the spec, but keeps running " + howLong};
}

}  // namespace

Warning removalPending(const ScalableApp& app, const WorkloadOfPart& kept, const std::string& end,
                       bool deletesData) {
    return keepsRunning(kept, "until " + end + "; to remove it now" +
                                  (deletesData ? ", with its PVCs" : "") + ": kubectl delete " +
                                  kept.kind + " " + kept.name + " -n " + app.namespace_);
}

std::vector<Warning> keptPartWarnings(const Releases& releases, const std::string& tier,
                                      const Observed& observed) {
    std::vector<Warning> out;
    if (!releases.keepsDroppedParts() && !releases.isHeld()) {
        return out;
    }
    const auto wanted = workloadsOfParts(releases.candidate(), tier);
    const auto held = workloadsOfParts(releases.candidate().serving(), tier);
    for (const auto& kept : workloadsOfParts(releases.serving(), tier)) {
        const char* kind = kept.kind == "statefulset" ? "StatefulSet" : "Deployment";
        if (std::ranges::contains(wanted, kept) ||
            findChild(observed, kind, kept.name) == nullptr) {
            continue;
        }
        const bool deletesData = kept.kind == "statefulset" &&
                                 releases.candidate().deletionPolicy == api::DeletionPolicy::Delete;
        out.push_back(std::ranges::contains(held, kept)
                          ? keepsRunning(kept,
                                         "while the release is held; to remove it sooner, apply "
                                         "the serving release without it")
                          : removalPending(releases.candidate(), kept, releases.awaitedRollout(),
                                           deletesData));
    }
    return out;
}

}  // namespace plan
