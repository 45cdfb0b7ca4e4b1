// The cache tier: what it is made of, and that no change of it takes more than one member away at a
// time, the primary last.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "plan/cache/cluster.h"
#include "plan/cache/writes.h"
#include "plan/plan.h"
#include "plan/stateful/retention.h"

namespace {

using namespace cache_tier_test;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;

TEST(CacheTier, IsMadeOfTheseObjects) {
    Cluster cluster("{}");
    cluster.settle();
    EXPECT_THAT(cluster.names("StatefulSet"), ElementsAre("shop-redis"));
    EXPECT_THAT(cluster.names("Service"),
                ElementsAre("shop-redis", "shop-redis-0", "shop-redis-1", "shop-redis-2",
                            "shop-redis-ro", "shop-redis-rw", "shop-redis-sentinel"));
    EXPECT_THAT(cluster.names("PodDisruptionBudget"), ElementsAre("shop-cache"));
    EXPECT_THAT(cluster.names("NetworkPolicy"), ElementsAre("shop-cache"));
    EXPECT_EQ(cluster.condition("CacheReady")->status, "True");
    EXPECT_EQ(
        cluster.last.status["cache"],
        Json({{"members", 3}, {"ready", 3}, {"summary", "3/3"}, {"primary", "shop-redis-0"}}));
    EXPECT_EQ(cluster.variable("StatefulSet", "shop-redis", "EVICTION"), "allkeys-lru");
    EXPECT_THAT(cluster.gone, IsEmpty());
}

// Their addresses stand in the pods, and a StatefulSet without them would start a set of nobody.
TEST(CacheTier, ServicesComeBeforePods) {
    Cluster cluster("{}");
    cluster.step();
    EXPECT_THAT(cluster.names("StatefulSet"), IsEmpty());
    cluster.step();
    EXPECT_THAT(cluster.names("StatefulSet"), ElementsAre("shop-redis"));
    std::string members;
    for (const char* name : {"shop-redis-0", "shop-redis-1", "shop-redis-2"}) {
        members += (members.empty() ? "" : " ") +
                   (*cluster.find("Service", name))["spec"]["clusterIP"].get<std::string>();
    }
    EXPECT_EQ(cluster.variable("StatefulSet", "shop-redis", "MEMBERS"), members);
}

TEST(CacheTier, MemberWhoseServiceWasDeletedKeepsItsAddress) {
    Cluster cluster("{}");
    cluster.settle();
    auto address = (*cluster.find("Service", "shop-redis-1"))["spec"]["clusterIP"];
    std::erase_if(cluster.seen.children, [](const Json& child) {
        return child["kind"] == "Service" && child["metadata"]["name"] == "shop-redis-1";
    });
    cluster.settle();
    ASSERT_NE(cluster.find("Service", "shop-redis-1"), nullptr);
    EXPECT_EQ((*cluster.find("Service", "shop-redis-1"))["spec"]["clusterIP"], address);
    EXPECT_THAT(cluster.gone, IsEmpty());
}

TEST(CacheTier, ReplicasChangeBeforeThePrimary) {
    Cluster cluster(R"({"memoryMiB":256})");
    cluster.settle();
    cluster.primaries["shop-redis"] = 1;
    cluster.app = appWith(R"({"memoryMiB":512})");
    cluster.settle();
    EXPECT_THAT(cluster.gone, ElementsAre("shop-redis-0", "shop-redis-2", "shop-redis-1"));
    EXPECT_EQ(cluster.last.status["cache"]["primary"], "shop-redis-2");
}

// Their scripts are in the template: another operator's may read otherwise.
TEST(CacheTier, UpgradeOfTheOperatorRestartsNobody) {
    Cluster cluster("{}");
    cluster.settle();
    auto script = [&]() -> Json& {
        return (
            *cluster.find("StatefulSet", "shop-redis"))["spec"]["template"]["metadata"]
                                                       ["annotations"]["scalableapp.dev/join.sh"];
    };
    cluster.becomeOlder();
    cluster.settle();
    EXPECT_EQ(script(), "older");
    EXPECT_THAT(cluster.gone, IsEmpty());
    cluster.app = appWith(R"({"memoryMiB":512})");
    cluster.settle();
    EXPECT_NE(script(), "older");
    EXPECT_EQ(cluster.gone.size(), 3U);
}

constexpr const char* kPodChanges[] = {R"({"image":"redis:8"})",
                                       R"({"memoryMiB":512})",
                                       R"({"evictionPolicy":"NoEviction"})",
                                       R"({"failoverAfterSeconds":20})",
                                       R"({"highlyAvailable":false})",
                                       R"({"parameters":[{"name":"timeout","value":"60"}]})",
                                       R"({"overrides":{"nodeSelector":{"pool":"data"}}})"};

TEST(CacheTier, EachFieldThatShapesThePodsReplacesAKeptTemplate) {
    for (const char* change : kPodChanges) {
        // The spec may also change while the operator is being upgraded.
        for (bool operatorRanBefore : {true, false}) {
            Cluster cluster("{}");
            cluster.settle();
            cluster.becomeOlder();
            if (operatorRanBefore) {
                cluster.step();
            }
            cluster.app = appWith(change);
            cluster.settle();
            EXPECT_NE(cluster.podTemplate()["metadata"]["annotations"]["scalableapp.dev/join.sh"],
                      "older")
                << change;
            EXPECT_EQ(cluster.variable("StatefulSet", "shop-redis", "ADMIN_PASSWORD"), "")
                << "old members could not log in to new ones";
            EXPECT_THAT(cluster.last.secrets, IsEmpty());
        }
    }
}

TEST(CacheTier, OtherFieldsKeepTheTemplate) {
    Cluster cluster("{}");
    cluster.settle();
    cluster.becomeOlder();
    const auto before = cluster.podTemplate();
    cluster.step();
    cluster.app =
        appWith(R"({"ttlSeconds":7,"storage":{"sizeGiB":9},"purpose":"CacheAndSession"})");
    cluster.settle();
    EXPECT_EQ(cluster.podTemplate(), before);
    EXPECT_THAT(cluster.gone, IsEmpty());
    EXPECT_THAT(cluster.variable("StatefulSet", "shop-sessions", "ADMIN_PASSWORD"),
                HasSubstr("shop-sessions-admin"));
}

TEST(CacheTier, EveryContainerHasRequestsAndLimits) {
    Cluster cluster("{}");
    cluster.settle();
    const auto containers = cluster.podTemplate()["spec"]["containers"];
    ASSERT_EQ(containers.size(), 3U);
    for (const auto& container : containers) {
        for (const char* path : {"/resources/requests/cpu", "/resources/requests/memory",
                                 "/resources/limits/cpu", "/resources/limits/memory"}) {
            EXPECT_NE(base::textAt(container, path), "") << container["name"] << path;
        }
    }
}

// A hard rule could forbid the only node that a member's volume can reach.
TEST(CacheTier, PlacementIsOnlyAPreference) {
    Cluster cluster(R"({"persistence":"AppendOnly"})");
    cluster.settle();
    const auto spec = cluster.podTemplate()["spec"];
    EXPECT_FALSE(spec.contains("affinity"));
    ASSERT_EQ(spec["topologySpreadConstraints"].size(), 2U);
    for (const auto& spread : spec["topologySpreadConstraints"]) {
        EXPECT_EQ(spread["whenUnsatisfiable"], "ScheduleAnyway");
    }
}

TEST(CacheTier, OverridesAndPatienceReachThePods) {
    Cluster cluster(R"({"failoverAfterSeconds":15,"overrides":{"imagePullSecrets":[{"name":"pull"}],
        "podTemplatePatch":{"spec":{"containers":[{"name":"proxy","resources":{"limits":{"cpu":"3"}}}]}}}})");
    cluster.settle();
    const auto pod = cluster.podTemplate();
    EXPECT_EQ(base::textAt(pod, "/spec/imagePullSecrets/0/name"), "pull");
    EXPECT_EQ(base::textAt(pod, "/spec/containers/2/resources/limits/cpu"), "3");
    EXPECT_THAT(base::dumpJson(pod["spec"]["containers"][2]["env"]),
                HasSubstr(R"("CHECK_TIMEOUT","value":"5000ms")"));
    for (const char* key : {R"("key":"admin")", R"("key":"sentinel")"}) {
        EXPECT_THAT(base::dumpJson(pod["spec"]["containers"][1]), HasSubstr(key));
        EXPECT_THAT(base::dumpJson(pod["spec"]["containers"][2]), Not(HasSubstr(key)));
    }
    EXPECT_THAT(base::dumpJson(*cluster.find("Deployment", "shop-web")),
                Not(HasSubstr("shop-cache-admin")));

    cluster.app = appWith(R"({"overrides":{"podTemplatePatch":{"status":{}}}})");
    cluster.settle();
    EXPECT_EQ(cluster.condition("Stalled")->reason, "InvalidPatch");
    EXPECT_EQ(cluster.podTemplate(), pod);
}

TEST(CacheTier, StorageHasItsClassAndRoomForTheData) {
    for (const auto& [asked, size] : {std::pair{"20", "20Gi"}, std::pair{"1", "7Gi"}}) {
        Cluster cluster(
            std::string(
                R"({"persistence":"AppendOnly","memoryMiB":2048,"storage":{"storageClassName":"fast","sizeGiB":)") +
            asked + "}}");
        cluster.settle();
        const auto claim =
            (*cluster.find("StatefulSet", "shop-redis"))["spec"]["volumeClaimTemplates"][0];
        EXPECT_EQ(claim["spec"]["storageClassName"], "fast");
        EXPECT_EQ(claim["spec"]["resources"]["requests"]["storage"], size);
    }
}

TEST(CacheTier, AnotherStorageClassIsReported) {
    Cluster cluster(R"({"persistence":"AppendOnly","storage":{"storageClassName":"fast"}})");
    cluster.settle();
    auto set = *cluster.find("StatefulSet", "shop-redis");
    auto claim = set["spec"]["volumeClaimTemplates"][0];
    claim["metadata"] = {{"name", "data-shop-redis-0"},
                         {"labels", set["spec"]["selector"]["matchLabels"]}};
    cluster.seen.children.push_back(claim);
    cluster.settle();
    EXPECT_EQ(cluster.condition("CacheReady")->status, "True");
    cluster.app = appWith(R"({"persistence":"AppendOnly","storage":{"storageClassName":"slow"}})");
    cluster.settle();
    EXPECT_EQ(cluster.condition("Stalled")->reason, "StorageClassFixed");
    EXPECT_THAT(cluster.condition("Ready")->message, HasSubstr("has the class \"fast\""));
}

TEST(CacheTier, ParametersThatRedisOrTheOperatorWouldNotSurviveAreRefused) {
    auto problem = [](const std::string& name, const std::string& value) {
        Json cache{{"parameters", Json::array({{{"name", name}, {"value", value}}})}};
        auto parsed =
            api::parseScalableApp({{"apiVersion", api::kApiVersion},
                                   {"kind", api::kKind},
                                   {"metadata", {{"name", "shop"}}},
                                   {"spec", {{"web", {{"image", "shop:1"}}}, {"cache", cache}}}});
        return parsed ? "" : parsed.error().message;
    };
    EXPECT_EQ(problem("notify-keyspace-events", "Eg$x"), "");
    EXPECT_THAT(problem("maxmemory", "1"), HasSubstr("maxmemory"));
    EXPECT_THAT(problem("notify-keyspace-events", "Q"), HasSubstr("letters"));
    EXPECT_THAT(problem("timeout", "5\nport 1"), HasSubstr("whole number"));
    EXPECT_THAT(problem("maxmemory-samples", "0"), HasSubstr("1 to 10"));
}

TEST(CacheTier, NobodyIsReplacedWhileAReplicaIsBehind) {
    Cluster cluster(R"({"memoryMiB":256})");
    cluster.settle();
    cluster.app = appWith(R"({"memoryMiB":512})");
    cluster.behind = 1;
    cluster.settle();
    EXPECT_THAT(cluster.gone, IsEmpty());
    EXPECT_EQ(cluster.condition("CacheReady")->status, "True") << "it takes writes";
    cluster.behind = 0;
    cluster.settle();
    EXPECT_EQ(cluster.gone.size(), 3U);
}

// It would wait for itself: only a better template can start it.
TEST(CacheTier, MemberThatCannotStartIsReplacedAtOnce) {
    Cluster cluster(R"({"image":"redis:none"})");
    cluster.settle();
    for (auto& child : cluster.seen.children) {
        if (child["kind"] == "Pod") {
            child["status"]["conditions"][0]["status"] = "False";
            child["status"]["containerStatuses"][0] = {
                {"name", "redis"},
                {"ready", false},
                {"image", "redis:none"},
                {"state",
                 {{"waiting", {{"reason", "ImagePullBackOff"}, {"message", "not found"}}}}}};
        }
    }
    cluster.step();
    cluster.step();
    EXPECT_THAT(cluster.condition("Ready")->message,
                HasSubstr("cache: ImagePullBackOff \"redis:none\": not found (3 pods)"));
    cluster.app = appWith("{}");
    cluster.settle();
    EXPECT_EQ(cluster.gone.size(), 3U);
}

TEST(CacheTier, WithoutPrimaryItDoesNotServe) {
    Cluster cluster("{}");
    cluster.settle();
    cluster.primaries["shop-redis"] = 0;
    cluster.behind = 2;
    cluster.step();
    cluster.step();
    EXPECT_EQ(cluster.condition("CacheReady")->status, "False") << "one alone accepts no write";
    EXPECT_EQ(cluster.condition("CacheReady")->reason, "Electing");
    cluster.seen.now += std::chrono::minutes(1);
    cluster.step();
    EXPECT_EQ(cluster.condition("CacheReady")->reason, "NoPrimary");
}

// What a full cache lets go of must not log visitors out.
TEST(CacheTier, APrimaryThatRefusesWritesIsNotReady) {
    Cluster cluster(R"({"purpose":"Session"})");
    cluster.settle();
    for (const auto& [reply, reason, field] :
         {std::tuple("-OOM command not allowed", "CacheFull", "`cache.memoryMiB`"),
          std::tuple("-MISCONF Errors writing", "CannotPersist", "`cache.storage.sizeGiB`")}) {
        cluster.seen.answers["cache/writes/sessions/shop-sessions-0"] = {200, reply};
        auto status = plan::planApp(cluster.app, cluster.seen).status;
        auto conditions = api::fromJson<api::StatusConditions>(status).conditions;
        const auto* ready = api::findCondition(conditions, "CacheReady");
        EXPECT_EQ(ready->status, "False");
        EXPECT_EQ(ready->reason, reason);
        EXPECT_THAT(ready->message, HasSubstr(field));
    }
}

TEST(CacheTier, ASetThatNeverEvictsWarnsOnceBeforeItIsFull) {
    Cluster cluster(R"({"purpose":"Session"})");
    cluster.settle();
    cluster.app.remember(cluster.last.status);
    const std::string poll = "cache/writes/sessions/shop-sessions-0";
    const auto info = [](int percent, const std::string& policy = "noeviction") {
        return plan::PodAnswer{200, "$-1\r\nused_memory:" + std::to_string(percent + 7) +
                                        "\r\nmaxmemory:100\r\nmaxmemory_policy:" + policy +
                                        "\r\nmem_not_counted_for_evict:7\r\n"};
    };
    const auto warningsAfter = [&](const plan::PodAnswer& answer) {
        cluster.seen.answers[poll] = answer;
        const auto status = plan::planApp(cluster.app, cluster.seen).status;
        cluster.app.remember(status);
        const auto& out = base::arrayAt(status, "/warnings");
        return out.empty() || out.back()["tier"] != "cache" ? std::string() : out.back().dump();
    };
    EXPECT_EQ(warningsAfter(info(100, "allkeys-lru")), "");
    EXPECT_EQ(warningsAfter(info(79)), "");
    const auto warned = warningsAfter(info(80));
    EXPECT_THAT(warned, testing::AllOf(HasSubstr("CacheAlmostFull"), HasSubstr("shop-sessions"),
                                       HasSubstr("`cache.memoryMiB`")));
    for (const auto& answer : {info(79), info(94), plan::PodAnswer{503, ""}, info(70)}) {
        EXPECT_EQ(warningsAfter(answer), warned) << answer.body;
    }
    EXPECT_EQ(warningsAfter(info(69)), "");

    const auto digest =
        plan::writePolls(cluster.app, plan::cacheSets(cluster.app).at(0), cluster.seen)
            .at(0)
            .digest;
    EXPECT_NE(digest(info(79)), digest(info(80)));
    EXPECT_NE(digest(info(69)), digest(info(70)));
    EXPECT_EQ(digest(info(10)), digest(info(69)));
}

TEST(CacheTier, PublishesEachSetWithItsOwnPrimary) {
    Cluster cluster(R"({"purpose":"CacheAndSession"})");
    cluster.primaries["shop-sessions"] = 2;
    cluster.settle();
    const auto& sets = cluster.last.status["sets"];
    ASSERT_EQ(sets.size(), 2U);
    EXPECT_EQ(sets[0]["primary"], "shop-redis-0");
    EXPECT_EQ(sets[1]["primary"], "shop-sessions-2");
    EXPECT_EQ(sets[1]["binding"], "shop-sessions");
}

TEST(CacheTier, SessionsShareNoMemoryWithTheCache) {
    Cluster cluster(
        R"({"purpose":"CacheAndSession","evictionPolicy":"VolatileTTL","ttlSeconds":7})");
    cluster.settle();
    EXPECT_THAT(cluster.names("StatefulSet"), ElementsAre("shop-redis", "shop-sessions"));
    EXPECT_EQ(cluster.variable("StatefulSet", "shop-redis", "EVICTION"), "volatile-ttl");
    EXPECT_EQ(cluster.variable("StatefulSet", "shop-redis", "APPEND_ONLY"), "no");
    EXPECT_EQ(cluster.variable("StatefulSet", "shop-sessions", "EVICTION"), "noeviction");
    EXPECT_EQ(cluster.variable("StatefulSet", "shop-sessions", "APPEND_ONLY"), "yes");
    EXPECT_EQ(cluster.last.status["cache"]["summary"], "6/6");
    EXPECT_EQ(cluster.last.status["cache"]["primary"], "shop-redis-0, shop-sessions-0");
    EXPECT_THAT(cluster.variable("Deployment", "shop-web", "CACHE_URL"), HasSubstr("shop-cache"));
    EXPECT_THAT(cluster.variable("Deployment", "shop-web", "SESSION_URL"),
                HasSubstr("shop-sessions"));
    EXPECT_EQ(cluster.variable("Deployment", "shop-web", "CACHE_TTL_SECONDS"), "7");
}

TEST(CacheTier, EachSetMayLoseOneMemberToADrain) {
    Cluster cluster(R"({"purpose":"CacheAndSession"})");
    cluster.settle();
    EXPECT_THAT(cluster.names("PodDisruptionBudget"), ElementsAre("shop-cache", "shop-sessions"));
    for (const std::string set : {"cache", "sessions"}) {
        const auto* budget = cluster.find("PodDisruptionBudget", "shop-" + set);
        ASSERT_NE(budget, nullptr);
        EXPECT_EQ(base::textAt(*budget, "/spec/selector/matchLabels/scalableapp.dev~1set"), set);
    }
}

// The members that stay have the data of those that go.
TEST(CacheTier, OfThreeToOneTheLastGoFirst) {
    Cluster cluster(R"({"purpose":"Session"})");
    cluster.settle();
    cluster.app = appWith(R"({"purpose":"Session","highlyAvailable":false})");
    cluster.behind = 1;
    cluster.settle();
    EXPECT_EQ(cluster.names("Pod").size(), 3U) << "one of them has no data yet";
    cluster.behind = 0;
    std::vector<size_t> sizes;
    for (int i = 0; i < 20; ++i) {
        cluster.step();
        auto size = cluster.names("Pod").size();
        if (sizes.empty() || sizes.back() != size) {
            sizes.push_back(size);
        }
    }
    EXPECT_THAT(sizes, ElementsAre(2, 1));
    EXPECT_EQ(cluster.variable("StatefulSet", "shop-sessions", "MEMBERS"), "");
    EXPECT_THAT(cluster.names("Service"),
                ElementsAre("shop-sessions", "shop-sessions-ro", "shop-sessions-rw"));
    EXPECT_EQ(cluster.last.status["singlePointsOfFailure"][0]["what"],
              "the only member of shop-sessions");
}

TEST(CacheTier, ANodeWithTwoOfThreeMembersIsASinglePointOfFailure) {
    Cluster cluster("{}");
    cluster.settle();
    const auto pointsWith = [&](const std::vector<std::string>& nodes) {
        for (size_t i = 0; i < nodes.size(); ++i) {
            (*cluster.find("Pod", "shop-redis-" + std::to_string(i)))["spec"]["nodeName"] =
                nodes[i];
        }
        cluster.step();
        std::string out;
        for (const auto& point : base::arrayAt(cluster.last.status, "/singlePointsOfFailure")) {
            if (point["tier"] == "cache") {
                out += base::textAt(point, "/what") + ": " + base::textAt(point, "/why");
            }
        }
        return out;
    };
    EXPECT_EQ(pointsWith({"a", "b", "c"}), "");
    EXPECT_THAT(pointsWith({"a", "b", "a"}),
                testing::ContainsRegex("^node a: most members .* delete the pod shop-redis-[02] "));
    EXPECT_THAT(pointsWith({"a", "a", "a"}), testing::StartsWith("node a: all ready pods"));
}

TEST(CacheTier, NewAddressesReplaceAllMembersAtOnce) {
    Cluster cluster("{}");
    cluster.settle();
    for (const std::string place : {"0", "1", "2"}) {
        (*cluster.find("Service", "shop-redis-" + place))["spec"]["clusterIP"] = "10.9.0." + place;
    }
    cluster.behind = 2;
    cluster.step();
    EXPECT_EQ(cluster.variable("StatefulSet", "shop-redis", "MEMBERS"),
              "10.9.0.0 10.9.0.1 10.9.0.2");
    EXPECT_THAT(cluster.gone, IsEmpty());
    cluster.step();
    EXPECT_THAT(cluster.gone, ElementsAre("shop-redis-0", "shop-redis-1", "shop-redis-2"));
    cluster.settle();
    EXPECT_EQ(cluster.gone.size(), 3U);
}

class CacheVolumes : public testing::Test {
  protected:
    static constexpr const char* kSingle = R"({"purpose":"Session","highlyAvailable":false})";

    CacheVolumes() {
        for (const std::string place : {"0", "1", "2"}) {
            cluster.seen.children.push_back({{"kind", "PersistentVolumeClaim"},
                                             {"metadata",
                                              {{"name", "data-shop-sessions-" + place},
                                               {"labels", {{"scalableapp.dev/tier", "cache"}}}}}});
        }
    }

    Json& set() { return *cluster.find("StatefulSet", "shop-sessions"); }
    size_t claims() { return cluster.names("PersistentVolumeClaim").size(); }

    Cluster cluster{R"({"purpose":"Session"})"};
};

TEST_F(CacheVolumes, GoOnlyWithMembersThatTheOperatorRemoves) {
    cluster.settle();
    set()["spec"]["replicas"] = 0;
    cluster.settle();
    EXPECT_EQ(claims(), 3U);
    EXPECT_THAT(plan::claimsDeletedAt(1, set(), cluster.seen),
                ElementsAre("data-shop-sessions-1", "data-shop-sessions-2"));
    cluster.app = appWith(kSingle);
    for (int i = 0; i < 10; ++i) {
        cluster.step();
        EXPECT_GE(claims(), cluster.names("Pod").size());
        EXPECT_EQ(set()["spec"]["persistentVolumeClaimRetentionPolicy"]["whenScaled"], "Retain");
    }
    EXPECT_THAT(cluster.names("PersistentVolumeClaim"), ElementsAre("data-shop-sessions-0"));
}

TEST_F(CacheVolumes, AStoppedSetStartsAllMembersBeforeItShrinks) {
    cluster.settle();
    set()["spec"]["replicas"] = 0;
    cluster.app = appWith(kSingle);
    cluster.behind = 1;
    cluster.settle();
    EXPECT_EQ(cluster.names("Pod").size(), 3U);
    EXPECT_EQ(claims(), 3U);
}

TEST_F(CacheVolumes, ThoseOfAnEarlierSetStay) {
    cluster.app = appWith(kSingle);
    cluster.settle();
    EXPECT_EQ(claims(), 3U);
}

TEST(CacheTier, PersistenceCannotChangeUnderTheData) {
    Cluster cluster("{}");
    cluster.settle();
    cluster.app = appWith(R"({"persistence":"AppendOnly"})");
    cluster.settle();
    EXPECT_EQ(cluster.condition("Stalled")->reason, "PersistenceFixed");
    EXPECT_THAT(cluster.condition("Ready")->message, HasSubstr("`cache.persistence`"));
    EXPECT_THAT(cluster.names("StatefulSet"), ElementsAre("shop-redis"));
}

TEST(CacheTier, GoesWithItsClauseAndLeavesItsVolumes) {
    Cluster cluster(R"({"purpose":"Session"})");
    cluster.settle();
    EXPECT_EQ((*cluster.find("StatefulSet",
                             "shop-sessions"))["spec"]["persistentVolumeClaimRetentionPolicy"],
              Json({{"whenDeleted", "Retain"}, {"whenScaled", "Retain"}}));
    cluster.app = appWith("");
    cluster.settle();
    EXPECT_THAT(cluster.names("StatefulSet"), IsEmpty());
    EXPECT_THAT(cluster.names("Service"), IsEmpty());
    EXPECT_EQ(cluster.condition("CacheReady"), nullptr);
}

// Who may view the namespace reads annotations, variables and arguments.
TEST(CacheTier, NoPasswordIsInAnObject) {
    auto cache = appWith(R"({"purpose":"CacheAndSession"})");
    auto first = plan::planApp(cache, {});
    ASSERT_EQ(first.secrets.size(), 4U);
    EXPECT_EQ(first.secrets[0].object["stringData"]["password"], "${password:cache}");
    EXPECT_EQ(first.secrets[1].object["stringData"]["admin"], "${password:cache-admin}");
    EXPECT_EQ(first.secrets[2].object["stringData"]["password"], "${password:sessions}");
    for (const auto& intent : plan::objectsOf(cache).intents) {
        EXPECT_THAT(base::dumpJson(intent.object), Not(HasSubstr("${password")));
    }
}

}  // namespace
