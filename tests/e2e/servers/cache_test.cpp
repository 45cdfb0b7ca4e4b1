// A cache that keeps its data while its members go, and is asked as the application asks it.
#include "e2e/support/cluster.h"

namespace {

using namespace e2e;

class Cache : public ClusterTest {
  protected:
    // By the Service and with the password of the Secret, from inside a pod.
    std::string redis(const std::string& words) const {
        return kubectl({"exec", "shop-redis-1", "-c", "redis", "--", "sh", "-c",
                        "timeout 5 redis-cli -h shop-redis-rw " + words})
            .out;
    }
    [[nodiscard]] testing::AssertionResult takesWrites(const std::string& key) const {
        return eventually(60s, "a write is taken",
                          [&] { return redis("set " + key + " 1").rfind("OK", 0) == 0; });
    }
    std::string admin(const std::string& words) const {
        return kubectl({"exec", "shop-redis-1", "-c", "redis", "--", "sh", "-c",
                        "REDISCLI_AUTH=$ADMIN_PASSWORD timeout 5 redis-cli --user admin " + words})
            .out;
    }
    // What the sentinel of a member computes in two seconds, in hundredths of a second.
    int sentinelWork(const std::string& pod) const {
        auto out = kubectl({"exec", pod, "-c", "sentinel", "--", "sh", "-c",
                            "t() { awk '{ print $14 + $15 }' /proc/1/stat; }; a=$(t); sleep 2; "
                            "echo $(($(t) - a))"})
                       .out;
        return out.empty() ? 200 : std::stoi(out);
    }
    std::string primary() const { return field("scalableapp", "shop", "/status/cache/primary"); }
    void keepsItsDataWhileMembersGo(const std::string& fields);
};

void Cache::keepsItsDataWhileMembersGo(const std::string& fields) {
    apply(appYaml("shop", "replicas: 1") + "  cache: {" + fields + "}\n");
    ASSERT_TRUE(becomesReady("shop", 180s));
    EXPECT_EQ(field("scalableapp", "shop", "/status/cache/summary"), "3/3");
    EXPECT_TRUE(conditionIs("shop", "CacheReady", "True"));
    // A node may hear of a new Service a moment after its pods are ready.
    ASSERT_TRUE(eventually(30s, "the keys are written", [&] {
        redis("eval \"for i=1,1000 do redis.call('set','k'..i,i) end\" 0");
        return redis("dbsize") == "1000\n";
    }));

    auto before = primary();
    ASSERT_TRUE(kubectl({"delete", "pod", before, "--wait=false"}).ok());
    EXPECT_TRUE(takesWrites("afterLoss"));
    EXPECT_TRUE(eventually(60s, "the status names another primary",
                           [&] { return !primary().empty() && primary() != before; }));
    ASSERT_TRUE(becomesReady("shop", 120s));

    // Redis spins on a connection that an error of the network met while it was made.
    EXPECT_TRUE(eventually(60s, "no sentinel is busy", [&] {
        return sentinelWork("shop-redis-0") < 40 && sentinelWork("shop-redis-1") < 40 &&
               sentinelWork("shop-redis-2") < 40;
    }));

    // All members are replaced, one after the other.
    becomes(R"({"spec":{"cache":{"memoryMiB":96,"evictionPolicy":"AllKeysLFU",
        "failoverAfterSeconds":6,"parameters":[{"name":"notify-keyspace-events","value":"Ex"}],
        "overrides":{"annotations":[{"name":"team","value":"shop"}]}}}})");
    EXPECT_TRUE(takesWrites("afterRollout"));
    EXPECT_EQ(redis("dbsize"), "1002\n");
    EXPECT_NE(redis("info memory").find("allkeys-lfu"), std::string::npos);
    EXPECT_NE(redis("config get masterauth").find("NOPERM"), std::string::npos);
    EXPECT_EQ(admin("config get notify-keyspace-events"), "notify-keyspace-events\nxE\n");
    EXPECT_NE(admin("-p 26379 sentinel masters").find("down-after-milliseconds\n6000\n"),
              std::string::npos);
    EXPECT_EQ(field("pod", "shop-redis-0", "/metadata/annotations/team"), "shop");

    change(R"({"spec":{"cache":null}})");
    EXPECT_TRUE(eventually(90s, "nothing of the tier is left", [&] {
        return list("statefulsets,services,pods,pdb,networkpolicies", "scalableapp.dev/tier=cache")
            .empty();
    }));
}

TEST_F(Cache, KeepsItsDataWhileMembersGo) {
    keepsItsDataWhileMembersGo("memoryMiB: 64");
}

TEST_F(Cache, WorkersFollowItsListsAndAFullStoreIsNotReady) {
    apply(appYaml("shop", "replicas: 1") +
          "  cache: {purpose: Session, highlyAvailable: false, memoryMiB: 64}\n"
          "  workers:\n"
          "    - {name: mail, redis: {lists: ['mail wait', 'mail:active']}, maxProcessingSeconds: "
          "1,\n"
          "       health: {minReadySeconds: 0},\n"
          "       scaling: {minReplicas: 0, maxReplicas: 3, messagesPerWorker: 2, "
          "cooldownSeconds: 3}}\n");
    ASSERT_TRUE(becomesReady("shop", 120s));
    auto sessions = [&](const std::string& words) {
        return kubectl({"exec", "shop-sessions-0", "--", "sh", "-c", "redis-cli " + words}).out;
    };
    auto scalesTo = [&](int64_t count) {
        return eventually(30s, std::to_string(count) + " workers", [&] {
            auto workers = get("deployment", "shop-worker-mail");
            return workers && base::intAt(*workers, "/spec/replicas") == count;
        });
    };
    ASSERT_TRUE(scalesTo(0));
    sessions("rpush 'mail wait' a b");
    sessions("rpush mail:active c");
    EXPECT_TRUE(scalesTo(2));
    sessions("del 'mail wait' mail:active");
    EXPECT_TRUE(scalesTo(0));

    EXPECT_NE(sessions("-r 100 eval \"return redis.call('append', 'k' .. redis.call('dbsize'), "
                       "string.rep('x', 500000))\" 0")
                  .find("OOM"),
              std::string::npos);
    EXPECT_TRUE(eventually(30s, "the status reports the full store", [&] {
        return base::textAt(condition("shop", "CacheReady"), "/reason") == "CacheFull";
    }));
    sessions("flushall");
    EXPECT_TRUE(becomesReady("shop", 30s));
}

TEST_F(Cache, GetsVolumesForAWorkersListsAndKeepsItsJobs) {
    apply(appYaml("shop", "replicas: 1") + "  cache: {highlyAvailable: false, memoryMiB: 64}\n");
    ASSERT_TRUE(becomesReady("shop", 120s));
    const auto onFirst = [&](const std::string& words) {
        return kubectl(
                   {"exec", "shop-redis-0", "-c", "redis", "--", "sh", "-c", "redis-cli " + words})
            .out;
    };
    ASSERT_EQ(onFirst("rpush jobs a b c"), "3\n");
    change(R"({"spec":{"workers":[{"name":"mail","redis":{"lists":["jobs"]},
        "maxProcessingSeconds":1,"health":{"minReadySeconds":0},"scaling":{"maxReplicas":1}}]}})");
    ASSERT_TRUE(becomesReady("shop", 360s));
    EXPECT_EQ(field("scalableapp", "shop", "/status/cache/summary"), "1/1");
    EXPECT_NE(onFirst("info memory").find("noeviction"), std::string::npos);
    ASSERT_TRUE(kubectl({"delete", "pod", "shop-redis-0"}).ok());
    EXPECT_TRUE(
        eventually(90s, "the jobs are back", [&] { return onFirst("llen jobs") == "3\n"; }));
}

TEST_F(Cache, OldestRedisKeepsItsDataWhileMembersGo) {
    ASSERT_TRUE(loadOldest("redis"));
    keepsItsDataWhileMembersGo("memoryMiB: 64, image: 'redis:7.0', persistence: AppendOnly");
}

}  // namespace
