// A cache that holds a worker's lists evicts nothing and has volumes, also if it began without them.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>

#include "plan/cache/sets.h"
#include "plan/common/annotations.h"
#include "plan/common/children.h"
#include "plan/common/rollout.h"
#include "plan/objects.h"
#include "plan/safety_restart.h"
#include "plan/simulation.h"
#include "plan/stateful/kept_template.h"

namespace job_cache_test {
namespace {

using base::Json;
using testing::ElementsAre;
using testing::IsEmpty;

api::ScalableApp withLists(const std::string& cache) {
    return plan_test::app(R"({"image":"shop:1"})",
                          R"({"workers":[{"name":"mail","redis":{"lists":["jobs"]},)"
                          R"("health":{"minReadySeconds":0}}],"cache":)" +
                              cache + "}");
}

class JobCache : public testing::Test {
  protected:
    // Starts the cache as 0.8 did, which ignored the lists, and then upgrades the operator.
    void upgradeFrom08(const std::string& cache) {
        auto before = withLists(cache);
        before.cache->holdsJobs = false;
        cluster_ = plan_test::Simulation(before);
        settle();
        constexpr const char* kHash = "scalableapp.dev/template-hash";
        for (auto& child : cluster_.seen.children) {
            if (!plan::annotationOf(child, kHash).empty()) {
                child["metadata"]["annotations"][kHash] = "0.8.0/other";
            }
        }
        cluster_.app.cache = withLists(cache).cache;
        cluster_.seen.environment.safetyFixes = plan::safetyFixes();
        settle();
    }

    void grantTurn() {
        cluster_.seen.environment.restartTurn = plan::RestartTurn::Granted;
        settle();
    }

    // Also checks that a member goes only while another one has the data, or it has a volume.
    bool step() {
        const auto members = plan::readyPodsOf(plan::childrenOf(cluster_.seen, "cache")).size();
        const bool hadVolume = cluster_.has("Pod", "shop-redis-0") && !firstHasEmptyDir();
        const auto before = safetyReason();
        cluster_.pass(std::chrono::seconds(1));
        const bool changed = cluster_.step();
        for (const auto& removal : cluster_.last.removals) {
            if (removal.kind == "Pod" || removal.kind == "StatefulSet") {
                EXPECT_TRUE(members > 1 || hadVolume) << removal.name;
                EXPECT_EQ(removal.leavesPods, removal.kind == "StatefulSet");
                removed_.push_back(removal.name);
            }
        }
        return changed || before != safetyReason();
    }

    void settle() {
        for (int idle = 0, steps = 0; idle < 3 && steps < 100; ++steps) {
            idle = step() ? 0 : idle + 1;
        }
    }

    void stepUntilTheStatefulSetHasGone() {
        cluster_.seen.environment.restartTurn = plan::RestartTurn::Granted;
        for (int steps = 0; steps < 50 && removed_.empty(); ++steps) {
            step();
        }
        ASSERT_THAT(removed_, ElementsAre("shop-redis"));
    }

    bool firstHasEmptyDir() {
        return base::dumpJson(cluster_.find("Pod", "shop-redis-0")->at("spec").at("volumes"))
            .contains("emptyDir");
    }

    std::string safetyReason() const {
        const auto* found =
            api::findCondition(cluster_.app.status.conditions, plan::kSafetyFixPending);
        return found == nullptr ? "" : found->reason;
    }

    // Returns "POLICY APPEND_ONLY" for each member.
    std::vector<std::string> settings() {
        std::vector<std::string> out;
        for (const auto* pod : cluster_.pods("shop-redis")) {
            out.push_back(plan::podVariable(*pod, "EVICTION").value_or("") + " " +
                          plan::podVariable(*pod, "APPEND_ONLY").value_or(""));
        }
        return out;
    }

    void expectSafeMembers(size_t count) {
        EXPECT_EQ(settings(), std::vector<std::string>(count, "noeviction yes"));
        EXPECT_EQ(cluster_.names("PersistentVolumeClaim").size(), count);
        EXPECT_FALSE(firstHasEmptyDir());
        EXPECT_EQ(plan_test::condition(cluster_.last, "Ready")->status, api::kTrue);
        EXPECT_EQ(safetyReason(), "");
    }

    plan_test::Simulation cluster_{withLists("{}")};
    std::vector<std::string> removed_;
};

TEST_F(JobCache, IsSafeFromTheStart) {
    settle();
    expectSafeMembers(3);
}

TEST_F(JobCache, OnlyTheSetWithTheListsChanges) {
    const auto sets = plan::cacheSets(withLists(R"({"purpose":"CacheAndSession"})"));
    EXPECT_EQ(sets.front().eviction, "AllKeysLRU");
    EXPECT_FALSE(sets.front().persistent);
    const auto named =
        plan::cacheSets(withLists(R"({"evictionPolicy":"VolatileLRU","persistence":"None"})"));
    EXPECT_EQ(named.front().eviction, "VolatileLRU");
    EXPECT_FALSE(named.front().persistent);
}

TEST_F(JobCache, AStoredPolicyThatEvictsJobsIsNotApplied) {
    const auto stored = api::parseScalableApp(base::parseJson(R"({
        "apiVersion": "scalableapp.dev/v1alpha1", "kind": "ScalableApp", "metadata": {"name": "shop"},
        "spec": {"web": {"image": "shop:1"}, "cache": {"evictionPolicy": "AllKeysLFU"},
                 "workers": [{"name": "mail", "redis": {"lists": ["jobs"]}}]}})")
                                                  .value(),
                                              api::UnknownFields::Ignore);
    ASSERT_TRUE(stored.ok()) << stored.error().message;
    EXPECT_EQ(plan::cacheSets(*stored).front().eviction, "NoEviction");
}

TEST_F(JobCache, ThreeMembersOf08GetVolumesInTheirTurn) {
    upgradeFrom08("{}");
    EXPECT_EQ(safetyReason(), plan::kSafetyRestartQueued);
    EXPECT_THAT(settings(), testing::Each("allkeys-lru no"));
    EXPECT_THAT(removed_, IsEmpty());
    ASSERT_NO_FATAL_FAILURE(stepUntilTheStatefulSetHasGone());
    step();
    EXPECT_EQ(safetyReason(), plan::kSafetyRestartRunning) << "the turn lasts";
    settle();
    ASSERT_EQ(removed_.size(), 4U);
    EXPECT_EQ(removed_[1], "shop-redis-0") << "although it is the primary";
    expectSafeMembers(3);
}

TEST_F(JobCache, ASingleMemberOf08IsCopiedBeforeItRestarts) {
    upgradeFrom08(R"({"highlyAvailable":false})");
    EXPECT_THAT(settings(), ElementsAre("allkeys-lru no"));
    grantTurn();
    expectSafeMembers(1);
}

TEST_F(JobCache, ASingleMemberKeepsItsClientsWhileNoOtherStarts) {
    upgradeFrom08(R"({"highlyAvailable":false})");
    cluster_.holdNewPods("cache");
    grantTurn();
    EXPECT_EQ(cluster_.pods("cache").size(), 3U);
    EXPECT_THAT(removed_, IsEmpty());
    EXPECT_EQ(base::intAt(*cluster_.find("Service", "shop-redis-rw"), "/spec/ports/0/targetPort"),
              plan::kRedisPort);
}

// The operator does not see pods that have no owner.
TEST_F(JobCache, TheSuccessorFitsMembersThatAreOutOfSight) {
    upgradeFrom08(R"({"highlyAvailable":false})");
    ASSERT_NO_FATAL_FAILURE(stepUntilTheStatefulSetHasGone());
    auto seen = cluster_.seen;
    std::erase_if(seen.children, [](const Json& child) { return child["kind"] == "Pod"; });
    for (const char* logins : {plan::kSeparateLogins, plan::kSharedLogin}) {
        for (auto& child : seen.children) {
            if (!plan::annotationOf(child, plan::kSuccessionAnnotation).empty()) {
                child["metadata"]["annotations"][plan::kSuccessionAnnotation] = logins;
            }
        }
        const Json successor = plan_test::object(plan::planApp(cluster_.app, seen), "StatefulSet");
        EXPECT_EQ(base::intAt(successor, "/spec/replicas"), 3);
        EXPECT_EQ(plan::podVariable(successor["spec"]["template"], "ADMIN_PASSWORD").has_value(),
                  std::string_view(logins) == plan::kSeparateLogins);
    }
}

TEST_F(JobCache, AMemberThatIsLostOnTheWayReturns) {
    upgradeFrom08("{}");
    ASSERT_NO_FATAL_FAILURE(stepUntilTheStatefulSetHasGone());
    std::erase_if(cluster_.seen.children, [](const Json& child) {
        return child["kind"] == "Pod" && child["metadata"]["name"] == "shop-redis-2";
    });
    settle();
    expectSafeMembers(3);
}

TEST_F(JobCache, OtherCachesOf08DoNotRestart) {
    for (const char* cache :
         {R"({"purpose":"CacheAndSession"})", R"({"highlyAvailable":false,"persistence":"None"})",
          R"({"evictionPolicy":"NoEviction","persistence":"AppendOnly"})"}) {
        upgradeFrom08(cache);
        grantTurn();
        EXPECT_EQ(safetyReason(), "") << cache;
        EXPECT_TRUE(plan::restartPending(*cluster_.find("StatefulSet", "shop-redis"))) << cache;
        EXPECT_THAT(removed_, IsEmpty()) << cache;
    }
}

// Returns the pods that get a command to empty them.
std::vector<std::string> flushedAfterForcedFailover(const std::string& spec) {
    plan_test::Simulation cluster(plan_test::app(R"({"image":"shop:1"})", spec));
    cluster.settle();
    cluster.app.remember(cluster.last.status);
    cluster.app.status.geo.edit().forcedTerm = 2;
    for (const auto& poll : plan::pollsOf(cluster.app, cluster.seen)) {
        if (poll.body.starts_with("GET ")) {
            cluster.seen.answers[poll.id] = {200, "$-1\r\n"};
        }
    }
    std::vector<std::string> out;
    for (const auto& command : plan::planApp(cluster.app, cluster.seen).commands) {
        if (command.body.starts_with("FLUSHALL")) {
            out.push_back(command.id.substr(command.id.rfind('/') + 1));
        }
    }
    return out;
}

TEST(ForcedFailover, KnowsWhetherTheSessionStoreMayHoldJobs) {
    for (const bool inRedis : {true, false}) {
        const auto app = plan_test::app(
            R"({"image":"shop:1"})",
            std::string(R"({"cache":{"purpose":"CacheAndSession"},"queue":{"queues":[{"name":"a"}]},
                            "workers":[{"name":"w")") +
                (inRedis ? "" : R"(,"queue":"a")") + "}]}");
        EXPECT_EQ(app.cache->sessionsMayHoldJobs, inRedis);
        EXPECT_FALSE(app.cache->mayHoldJobs);
    }
}

TEST(ForcedFailover, EmptiesTheCacheButNeverSessionsOrJobs) {
    const std::string lists = R"("workers":[{"name":"w","redis":{"lists":["jobs"]}}]})";
    for (const std::string& spec :
         {std::string(R"({"cache":{}})"), R"({"cache":{"purpose":"CacheAndSession"},)" + lists}) {
        EXPECT_THAT(flushedAfterForcedFailover(spec), ElementsAre("shop-redis-0")) << spec;
    }
    for (const std::string& spec : std::vector<std::string>{
             R"({"cache":{},)" + lists, R"({"cache":{},"workers":[{"name":"sidekiq"}]})",
             R"({"cache":{"purpose":"Session"}})",
             R"({"cache":{"evictionPolicy":"VolatileLRU"}})"}) {
        EXPECT_THAT(flushedAfterForcedFailover(spec), IsEmpty()) << spec;
    }
}

}  // namespace
}  // namespace job_cache_test
