// The upgrade from the previous release: it brings its safety fixes, restarts nothing else that has
// data, and opens the volumes, Secrets, backups, shard records and releases of that release.
#include <gmock/gmock.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <iostream>
#include <set>
#include <sstream>

#include "e2e/servers/writer.h"

namespace {

using namespace e2e;
using testing::HasSubstr;

constexpr const char* kPreviousCommit = "47f65db6";

// It logs in with the Secrets that the previous release made.
constexpr const char* kClients = R"(apiVersion: v1
kind: Pod
metadata: {name: clients}
spec:
  terminationGracePeriodSeconds: 1
  securityContext: {runAsNonRoot: true, runAsUser: 999, seccompProfile: {type: RuntimeDefault}}
  containers:
  - name: database
    image: postgres:17
    command: [sleep, infinity]
    securityContext: &locked {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
    envFrom: [{secretRef: {name: shop-database}}]
  - name: sessions
    image: redis:7.0
    command: [sleep, infinity]
    securityContext: *locked
    envFrom: [{secretRef: {name: shop-sessions}}]
    env: [{name: REDISCLI_AUTH, valueFrom: {secretKeyRef: {name: shop-sessions, key: password}}}]
  - name: queue
    image: base:1
    command: [sleep, infinity]
    securityContext: *locked
    envFrom: [{secretRef: {name: shop-queue}}]
    # The application's user has no access to the management API.
    env: [{name: login, valueFrom: {secretKeyRef: {name: shop-rabbitmq, key: login}}}]
)";

class PreviousRelease : public DatabaseTest {
  protected:
    void SetUp() override {
        if (!havePower()) {
            GTEST_SKIP() << "loads images into the nodes: on the local cluster only";
        }
        ClusterTest::SetUp();
        auto values = helm({"-n", kSystemNamespace, "get", "values", "scalableapp", "-o", "yaml"});
        ASSERT_TRUE(values.ok()) << values.err;
        std::ofstream(values_) << values.out;
    }
    void TearDown() override {
        if (needsUpgrade_) {
            upgradeToCheckout();
        }
        std::filesystem::remove(values_);
        ClusterTest::TearDown();
    }

    void installRelease() {
        auto built = run({E2E_BUILD_RELEASE, commit_}, "", 1500s);
        ASSERT_TRUE(built.ok()) << built.err;
        const std::string folder = built.out.substr(0, built.out.find('\n'));
        for (const char* archive : {"/operator.tar", "/patroni.tar", "/bucket.tar"}) {
            auto loaded = power({"load-image", folder + archive}, 180s);
            ASSERT_TRUE(loaded.ok()) << loaded.err;
        }
        needsUpgrade_ = true;
        auto installed =
            helm({"-n", kSystemNamespace, "upgrade", "scalableapp",
                  folder + "/source/charts/scalableapp", "--reset-values", "-f",
                  folder + "/values.yaml", "--set-string",
                  "image.tag=" + commit_ + ",database.patroniImage=scalableapp-patroni:" + commit_,
                  "--set", "chaos.enabled=false,resources.limits.cpu=null", "--wait"});
        ASSERT_TRUE(installed.ok()) << installed.err;
    }

    void upgradeToCheckout(int concurrentRestarts = 2) {
        needsUpgrade_ = concurrentRestarts != 2;
        auto upgraded =
            helm({"-n", kSystemNamespace, "upgrade", "scalableapp", E2E_CHART, "--reset-values",
                  "-f", values_, "--set",
                  "concurrentSafetyRestarts=" + std::to_string(concurrentRestarts), "--wait"});
        ASSERT_TRUE(upgraded.ok()) << upgraded.err;
    }

    // With the restarts of their containers.
    std::set<std::string> podsOf(const std::string& selector) const {
        std::set<std::string> out;
        for (const auto& pod : list("pods", selector)) {
            auto line =
                base::textAt(pod, "/metadata/name") + " " + base::textAt(pod, "/metadata/uid");
            for (const auto& status : base::arrayAt(pod, "/status/containerStatuses")) {
                line += " " + std::to_string(base::intAt(status, "/restartCount").value_or(-1));
            }
            out.insert(line);
        }
        return out;
    }

    std::string in(const std::string& client, const std::string& script) const {
        auto done = kubectl({"exec", "clients", "-c", client, "--", "bash", "-ec", script});
        EXPECT_TRUE(done.ok()) << client << ": " << done.err;
        return done.out;
    }

    static std::string post(const std::string& path, const std::string& body) {
        return R"(curl -fsS -u "$login" -H content-type:application/json )"
               "\"http://$host:15672/api/" +
               path + "\" -d '" + body + "'";
    }

    void fill() const {
        in("database",
           R"sh(psql "$uri" -c "create table kept as select generate_series(1, 1000) n")sh");
        in("sessions", R"(seq -f 'set session:%g kept' 100 | redis-cli -h "$host" | grep -c OK)");
        in("queue", "for _ in $(seq 20); do " +
                        post("exchanges/%2F/amq.default/publish",
                             R"({"routing_key":"kept","payload":"order","payload_encoding":)"
                             R"("string","properties":{"delivery_mode":2}})") +
                        "; done");
    }

    void expectAllData() const {
        EXPECT_EQ(in("database", R"(psql "$uri" -Atc "select count(*), sum(n) from kept")"),
                  "1000|500500\n");
        EXPECT_EQ(
            in("sessions", R"(seq -f 'get session:%g' 100 | redis-cli -h "$host" | grep -c kept)"),
            "100\n");
        auto messages = base::parseJson(
            in("queue", post("queues/%2F/kept/get",
                             R"({"count":50,"ackmode":"ack_requeue_false","encoding":"auto"})")));
        ASSERT_TRUE(messages.ok());
        EXPECT_EQ(messages->size(), 20U);
        EXPECT_TRUE(eventually(60s, "the worker logs in with its old password", [&] {
            return in("queue", R"(curl -fsS -u "$login" "http://$host:15672/api/consumers")")
                       .find(R"("name":"orders")") != std::string::npos;
        }));
    }

    static std::string withEveryTier(const std::string& version);

    std::string safetyStep() const {
        return base::textAt(condition("shop", "SafetyFixPending"), "/reason");
    }

    // Every member of every cluster has this checkout's bundle.
    testing::AssertionResult getsTheSafetyFix() const {
        return eventually(
                   600s, "the members restart by themselves",
                   [&] {
                       const auto members = list("pods", "scalableapp.dev/patroni");
                       return std::ranges::none_of(
                                  members,
                                  [&](const base::Json& pod) {
                                      return base::dumpJson(pod.at("spec")).contains(commit_);
                                  }) &&
                              safetyStep().empty() && conditionIs("shop", "Ready", "True");
                   })
               << plugin({"status", "shop"}).out;
    }

    void expectRestorableBackup() const {
        ASSERT_TRUE(kubectl({"create", "job", "try", "--from=cronjob/shop-rehearsal"}).ok());
        EXPECT_TRUE(eventually(180s, "the release's backup is restored",
                               [&] { return conditionIs("shop", "RehearsalPassed", "True"); }));
    }

    std::string inWorker(const std::string& script) const {
        const auto done =
            kubectl({"exec", "deployment/shop-worker-client", "--", "bash", "-ec", script});
        EXPECT_TRUE(done.ok()) << done.err;
        return done.out;
    }

    std::string requestFile(const std::string& options = "") const {
        return inWorker(R"(curl -fsS --aws-sigv4 "aws:amz:$BUCKET_REGION:s3" )"
                        R"(-u "$BUCKET_ACCESS_KEY_ID:$BUCKET_SECRET_ACCESS_KEY" )"
                        R"(-H "x-amz-content-sha256: UNSIGNED-PAYLOAD" )"
                        R"("$BUCKET_ENDPOINT/$BUCKET_NAME/kept.txt" )" +
                        options);
    }

  private:
    const std::string commit_ = kPreviousCommit;
    const std::string values_ = "/tmp/checkout-values-" + std::to_string(getpid()) + ".yaml";
    bool needsUpgrade_ = false;
};

std::string PreviousRelease::withEveryTier(const std::string& version) {
    return appYaml("shop", "replicas: 2") + "  env: [{name: APP_VERSION, value: " + version + R"(}]
  runAsUser: 1000
  loadBalancer: {algorithm: RoundRobin}
  cdn: {cacheSizeMiB: 64, paths: [{match: "/static/*", ttlSeconds: 60}]}
  database: {replicas: 1, storage: {sizeGiB: 1}, pooler: {}, backup: {storage: {sizeGiB: 1}}}
  cache: {purpose: Session}
  queue: {replicas: 1, queues: [{name: orders}, {name: kept}]}
  bucket: {storage: {sizeGiB: 1}}
  migration: {command: [/usr/bin/shop, --help]}
  workers:
    - {name: orders, queue: orders, args: [worker], scaling: {minReplicas: 1}}
    - {name: client, image: "base:1", health: {minReadySeconds: 0},
       command: [sh, -c, 'trap exit TERM; while sleep 1; do :; done']}
)";
}

TEST_F(PreviousRelease, EveryTierGetsItsFixesAndKeepsItsDataUnderLoad) {
    ASSERT_TRUE(loadOldest("redis"));
    ASSERT_NO_FATAL_FAILURE(installRelease());
    for (const char* version : {"first", "second"}) {
        apply(withEveryTier(version));
        ASSERT_TRUE(becomesReady("shop", 420s));
    }
    apply(kClients);
    ASSERT_TRUE(kubectl({"wait", "--for=condition=Ready", "pod/clients"}).ok());
    fill();
    requestFile("-X PUT -H 'Content-Type: text/plain' --data-binary uploaded");
    ASSERT_TRUE(plugin({"backup", "now", "shop"}, 300s).ok());
    EXPECT_THAT(plugin({"check", "--pre"}).out, HasSubstr("every application can be upgraded"));
    ASSERT_FALSE(HasFailure());
    const auto* untouched = "scalableapp.dev/tier in (web,workers,cache,queue,migration)";
    const auto pods = podsOf(untouched);
    const auto* proxyTiers = "scalableapp.dev/tier in (loadBalancer,cdn)";
    const auto proxies = podsOf(proxyTiers);
    sendVisitors({.requestsPerSecond = 50, .timeoutMilliseconds = 10000});
    sendVisitors({.name = "readers",
                  .path = "/products",
                  .requestsPerSecond = 20,
                  .timeoutMilliseconds = 10000});
    startWriter("shop-pooler");
    ASSERT_TRUE(eventually(60s, "writes begin", [&] { return !acknowledged().numbers.empty(); }));

    ASSERT_NO_FATAL_FAILURE(upgradeToCheckout());
    ASSERT_TRUE(getsTheSafetyFix());
    const auto beforeEnd = acknowledged().numbers.size();
    expectNobodyFailed("the upgrade");
    // These requests wait in the shop during the switchover, so their result depends on the machine's speed.
    const auto reads = tally("readers");
    std::cout << reads.sent - reads.ok << " of " << reads.sent
              << " reads of the database failed, the last in second " << reads.lastFailure << "\n";
    EXPECT_LT(reads.lastFailure, reads.lastSecond - 60);
    const auto written = acknowledged();
    std::cout << written.numbers.size() << " of " << *written.numbers.rbegin()
              << " writes were acknowledged, longest gap " << written.longestGapMs << " ms\n";
    EXPECT_GT(written.numbers.size(), beforeEnd);
    EXPECT_EQ(missing(stored(), written.numbers), 0U);
    ASSERT_TRUE(kubectl({"delete", "pod", "visitors", "readers", "writer"}).ok());
    EXPECT_EQ(podsOf(untouched), pods);
    for (const auto& proxy : podsOf(proxyTiers)) {
        EXPECT_FALSE(proxies.contains(proxy)) << proxy;
    }
    EXPECT_THAT(ask(primary(), "show server_version"), testing::StartsWith("17."));
    EXPECT_THAT(field("scalableapp", "shop", "/status/warnings"),
                testing::Not(HasSubstr("DefaultImageNotApplied")));
    EXPECT_THAT(base::textAt(condition("shop", "RestartPending"), "/message"),
                testing::AllOf(HasSubstr("--tier cache"), HasSubstr("--tier queue")));

    const auto rest = plugin({"restart", "shop", "--pending"}, 900s);
    ASSERT_TRUE(rest.ok()) << rest.out << rest.err;
    EXPECT_FALSE(conditionIs("shop", "RestartPending", "True"));
    expectAllData();
    EXPECT_EQ(requestFile(), "uploaded");
    expectRestorableBackup();

    const auto back = plugin({"release", "rollback", "shop"}, 240s);
    ASSERT_TRUE(back.ok()) << back.err;
    EXPECT_TRUE(eventually(60s, "the stored release runs",
                           [&] { return inWorker("echo $APP_VERSION") == "first\n"; }));
}

TEST_F(PreviousRelease, ACacheWithJobsStopsEvictingAndGetsVolumesWithoutLosingAJob) {
    ASSERT_TRUE(loadOldest("redis"));
    ASSERT_NO_FATAL_FAILURE(installRelease());
    apply(appYaml("shop", "replicas: 1") + R"(  runAsUser: 1000
  cache: {memoryMiB: 64}
  workers:
    - {name: mail, image: "base:1", redis: {lists: [jobs]}, scaling: {maxReplicas: 1},
       health: {minReadySeconds: 0}, command: [sh, -c, 'trap exit TERM; while sleep 1; do :; done']}
)");
    ASSERT_TRUE(becomesReady("shop", 240s));
    const auto onMember = [&](int member, const std::string& words) {
        return kubectl({"exec", "shop-redis-" + std::to_string(member), "-c", "redis", "--", "sh",
                        "-c", "redis-cli " + words})
            .out;
    };
    for (int member = 0; member < 3; ++member) {
        onMember(member, "rpush jobs a b c");  // the replicas refuse it
    }
    ASSERT_THAT(onMember(0, "info memory"), HasSubstr("allkeys-lru"));
    const auto webPods = podsOf("scalableapp.dev/tier=web");

    ASSERT_NO_FATAL_FAILURE(upgradeToCheckout());
    ASSERT_TRUE(eventually(120s, "the restart begins", [&] { return !safetyStep().empty(); }));
    ASSERT_TRUE(getsTheSafetyFix());
    EXPECT_EQ(list("persistentvolumeclaims", "scalableapp.dev/tier=cache").size(), 3U);
    for (int member = 0; member < 3; ++member) {
        EXPECT_THAT(onMember(member, "info memory"), HasSubstr("noeviction"));
        EXPECT_THAT(onMember(member, "info persistence"), HasSubstr("aof_enabled:1"));
        EXPECT_EQ(onMember(member, "lrange jobs 0 -1"), "a\nb\nc\n");
    }
    EXPECT_EQ(podsOf("scalableapp.dev/tier=web"), webPods);
}

class PreviousReleaseWithShards : public PreviousRelease {
  protected:
    static std::string sharded(const std::string& placement) {
        return appYaml("shop", "replicas: 1") +
               "  database: {replicas: 0, storage: {sizeGiB: 1}, backup: {storage: {sizeGiB: 1}}, "
               "pooler: {replicas: 1}, "
               "resources: {requests: {cpu: 50m, memory: 64Mi}, limits: {memory: 512Mi}}, "
               "sharding: {logicalShards: 2, clusters: 2, tables: [{name: kept, key: owner}]" +
               placement + "}}\n";
    }

    testing::AssertionResult isPlaced(const std::string& app, const std::string& reason) const {
        return eventually(300s, app + "'s ShardsPlaced has the reason " + reason,
                          [&] {
                              return isSeen(app) && conditionIs(app, "Ready", "True") &&
                                     base::textAt(condition(app, "ShardsPlaced"), "/reason") ==
                                         reason;
                          })
               << base::dumpJson(condition(app, "ShardsPlaced"));
    }

    // With the password that the pooler's Secret has had from the start.
    std::string throughPooler(const std::string& database, const std::string& query) const {
        const auto uri = kubectl({"get", "secret", "shop-pooler", "-o",
                                  "go-template={{.data.uri|base64decode}}"})
                             .out;
        const auto done = kubectl({"exec", "shop-pg-0", "-c", "postgres", "--", "psql",
                                   uri.substr(0, uri.rfind('/') + 1) + database, "-Atqc", query});
        return done.out + done.err;
    }

    void expectRows() const {
        EXPECT_EQ(throughPooler("shard_0", "select count(*), sum(owner) from kept"),
                  "500|250500\n");
        EXPECT_EQ(throughPooler("shard_1", "select count(*), sum(owner) from kept"),
                  "500|250000\n");
    }
};

TEST_F(PreviousReleaseWithShards, WaitsForTheTeamsWindowAndThenMovesAndRestoresThem) {
    ASSERT_NO_FATAL_FAILURE(installRelease());
    apply(sharded(""));
    ASSERT_TRUE(isPlaced("shop", "AwaitingSplit"));
    ASSERT_EQ(throughPooler("app",
                            "create table kept (id bigserial primary key, owner int not null); "
                            "insert into kept (owner) select generate_series(1, 1000)"),
              "");
    ASSERT_TRUE(plugin({"shards", "split", "shop", "--yes"}).ok());
    ASSERT_TRUE(isPlaced("shop", "Placed"));
    ASSERT_TRUE(plugin({"backup", "now", "shop"}, 300s).ok());
    const auto* servers = "scalableapp.dev/tier in (database,pooler,web)";
    const auto pods = podsOf(servers);
    const auto members = podsOf("scalableapp.dev/patroni");

    ASSERT_NO_FATAL_FAILURE(upgradeToCheckout(0));
    ASSERT_TRUE(eventually(120s, "the new operator leaves the restart to the team",
                           [&] { return safetyStep() == "SafetyRestartManual"; }));
    EXPECT_TRUE(throughout(10s, "every pod stays", [&] {
        return podsOf(servers) == pods && podsOf("scalableapp.dev/patroni") == members;
    }));
    expectRows();

    ASSERT_NO_FATAL_FAILURE(upgradeToCheckout());
    ASSERT_TRUE(getsTheSafetyFix());
    apply(sharded(", placement: [{shard: 0, cluster: 1}, {shard: 1, cluster: 0}]"));
    ASSERT_TRUE(isPlaced("shop", "Placed"));
    expectRows();
    expectRestorableBackup();
}

}  // namespace
