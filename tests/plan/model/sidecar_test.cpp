// A service mesh adds a container to every pod, and a backup tool may add an owner to every object.
// Their place in the lists must not change the plan of any tier.
#include <gmock/gmock.h>

#include "plan/common/children.h"
#include "plan/model/model_cluster.h"

namespace model_test {
namespace {

using base::Json;

constexpr const char* kEveryTier = R"({"web": {"image": "shop:1", "replicas": 1},
    "loadBalancer": {"algorithm": "RoundRobin"}, "cdn": {"paths": [{"match": "/*", "ttlSeconds": 60}]},
    "database": {"replicas": 0, "pooler": {}, "backup": {}}, "cache": {"highlyAvailable": false},
    "queue": {"replicas": 1, "queues": [{"name": "orders"}]}, "bucket": {},
    "workers": [{"name": "mail", "replicas": 1}]})";

constexpr const char* kRunsWell =
    R"({"ready": true, "state": {"running": {"startedAt": "2027-01-15T07:00:00Z"}}})";
constexpr const char* kIsUnready = R"({"ready": false, "state": {"running": {}}})";
constexpr const char* kIsCrashing = R"({"ready": false, "restartCount": 4,
    "state": {"waiting": {"reason": "CrashLoopBackOff"}}, "lastState": {"terminated": {"exitCode": 127}}})";
constexpr const char* kIsBetweenCrashes = R"({"ready": true, "restartCount": 4,
    "state": {"running": {"startedAt": "2027-01-15T10:59:59Z"}}, "lastState": {"terminated":
    {"exitCode": 1, "startedAt": "2027-01-15T10:59:50Z", "finishedAt": "2027-01-15T10:59:51Z"}}})";

void insertAtEnd(Json& list, Json item, bool first) {
    list.insert(first ? list.begin() : list.end(), std::move(item));
}

Json statusNamed(const Json& container, const char* state) {
    auto out = base::parseJson(state).value();
    out["name"] = container["name"];
    return out;
}

// The main containers of `tier` are in the state `own`, and its sidecars in `ofSidecar`.
plan::Plan planWithAdditions(const ModelCluster& cluster, const std::string& tier, const char* own,
                             const char* ofSidecar, bool first) {
    auto seen = cluster.observe();
    for (auto& child : seen.children) {
        insertAtEnd(child["metadata"]["ownerReferences"],
                    {{"kind", "Backup"}, {"name", "daily"}, {"uid", "other"}}, first);
        if (child["kind"] != "Pod") {
            continue;
        }
        const bool isOfTier = plan::tierOf(child) == tier;
        Json statuses = Json::array();
        for (const auto& container : child["spec"]["containers"]) {
            statuses.push_back(
                statusNamed(container, isOfTier && statuses.empty() ? own : kRunsWell));
        }
        child["status"]["conditions"][0]["status"] =
            statuses[0]["ready"] == true ? "True" : "False";
        const Json sidecar{{"name", "a-proxy"}, {"image", "mesh:1"}};
        insertAtEnd(statuses, statusNamed(sidecar, isOfTier ? ofSidecar : kRunsWell), first);
        insertAtEnd(child["spec"]["containers"], sidecar, first);
        child["status"]["containerStatuses"] = std::move(statuses);
    }
    return plan::planApp(cluster.app(), seen);
}

Json outlineOfPlan(const plan::Plan& planned) {
    Json out{{"status", planned.status}};
    for (const auto& intent : planned.intents) {
        out["intents"].push_back(intent.object.at("metadata"));
    }
    for (const auto& removal : planned.removals) {
        out["removals"].push_back(removal.name);
    }
    for (const auto& note : planned.annotations) {
        out["annotations"].push_back(note.name + " " + note.annotation + " " + note.value);
    }
    return out;
}

TEST(SidecarsAndOwners, ChangeNoPlanByComingFirst) {
    ModelCluster cluster(kEveryTier);
    cluster.settle();
    const auto seen = cluster.observe();
    for (const std::string tier : {"web", "workers", "loadBalancer", "cdn", "database", "pooler",
                                   "backup", "cache", "queue", "bucket"}) {
        ASSERT_TRUE(std::ranges::any_of(plan::childrenOf(seen, tier), [](const Json* child) {
            return child->at("kind") == "Pod";
        })) << tier;
        for (const auto& [own, ofSidecar] :
             {std::pair{kIsCrashing, kRunsWell}, std::pair{kIsBetweenCrashes, kRunsWell},
              std::pair{kIsUnready, kIsUnready}}) {
            const auto last =
                outlineOfPlan(planWithAdditions(cluster, tier, own, ofSidecar, false));
            const auto first =
                outlineOfPlan(planWithAdditions(cluster, tier, own, ofSidecar, true));
            EXPECT_EQ(Json::diff(last, first).dump(), "[]") << tier << " " << own;
        }
    }
}

TEST(SidecarsAndOwners, DoNotVouchForAWorkerThatKeepsCrashing) {
    ModelCluster cluster(
        R"({"web": {"image": "shop:1"}, "workers": [{"name": "mail", "replicas": 1}]})");
    cluster.settle();
    const auto readyWorkers = [&](const char* own, const char* ofSidecar) {
        return planWithAdditions(cluster, "workers", own, ofSidecar, true)
            .status["workers"]["ready"];
    };
    EXPECT_EQ(readyWorkers(kIsBetweenCrashes, kRunsWell), 0);
    EXPECT_EQ(readyWorkers(kRunsWell, kIsBetweenCrashes), 1);
}

}  // namespace
}  // namespace model_test
