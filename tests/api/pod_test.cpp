// How owners, readiness and containers are read from objects that other tools have added to.
#include "api/pod.h"

#include <gtest/gtest.h>

#include "api/object.h"
#include "base/json.h"

namespace pod_reading_test {
namespace {

base::Json meshedPod() {
    return base::parseJson(R"({
      "metadata": {"ownerReferences": [{"kind": "Backup", "name": "daily", "uid": "b"},
                                       {"kind": "ReplicaSet", "name": "set", "uid": "r", "controller": true}]},
      "spec": {"containers": [{"name": "istio-proxy"}, {"name": "worker", "image": "shop:1"}]},
      "status": {"conditions": [{"type": "Initialized", "status": "False"}, {"type": "Ready", "status": "True"}],
        "initContainerStatuses": [{"name": "setup", "state": {"terminated": {"exitCode": 0}}}],
        "containerStatuses": [
          {"name": "istio-proxy", "ready": true, "restartCount": 0, "state": {"running": {}}},
          {"name": "worker", "restartCount": 3, "state": {"waiting": {"reason": "CrashLoopBackOff"}},
           "lastState": {"terminated": {"exitCode": 2, "finishedAt": "2027-01-01T00:00:00Z"}}}]}})")
        .value();
}

TEST(ObjectReads, TheControllerIsTheOwnerThatIsMarkedSo) {
    auto pod = meshedPod();
    EXPECT_EQ(api::controllerOf(pod).kind, "ReplicaSet");
    EXPECT_TRUE(api::isControlledBy(pod, {{"metadata", {{"uid", "r"}}}}));
    EXPECT_FALSE(api::isControlledBy(pod, {{"metadata", {{"uid", "b"}}}}));
    pod["metadata"]["ownerReferences"].erase(1);
    EXPECT_EQ(api::controllerOf(pod).uid, "");
    EXPECT_FALSE(api::isControlledBy(pod, base::Json::object()))
        << "two missing UIDs are not equal";
}

TEST(ObjectReads, ATerminatingPodIsNotReady) {
    auto pod = meshedPod();
    EXPECT_TRUE(api::isReadyPod(pod));
    EXPECT_FALSE(api::hasCondition(pod, "Initialized"));
    pod["metadata"]["deletionTimestamp"] = "2027-01-01T00:00:00Z";
    EXPECT_FALSE(api::isReadyPod(pod));
}

TEST(ObjectReads, ContainersAreFoundByName) {
    auto pod = meshedPod();
    EXPECT_EQ(api::mainContainerIndex(pod), 1U);
    const auto worker = api::mainContainerStatus(pod);
    EXPECT_EQ(worker.restarts, 3);
    EXPECT_EQ(worker.waitingReason, "CrashLoopBackOff");
    EXPECT_EQ(worker.lastExit.value().code, 2);
    EXPECT_FALSE(worker.running || worker.exit);
    EXPECT_TRUE(api::containerStatus(pod, "setup").exit);
    EXPECT_EQ(api::containerStatus(pod, "missing").name, "");

    pod["status"]["containerStatuses"].erase(1);
    EXPECT_FALSE(api::mainContainerStatus(pod).running) << "the sidecar does not stand in for it";
}

}  // namespace
}  // namespace pod_reading_test
