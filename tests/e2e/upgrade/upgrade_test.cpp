// The promise to users of each release: an upgrade restarts nothing, and their data opens.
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

// It logs in with the Secrets that the first release made.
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

class EarlierRelease : public DatabaseTest {
  protected:
    explicit EarlierRelease(std::string commit) : commit_(std::move(commit)) {}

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
        if (releaseInstalled_) {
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
            if (!std::filesystem::exists(folder + archive)) {
                continue;
            }
            auto loaded = power({"load-image", folder + archive}, 180s);
            ASSERT_TRUE(loaded.ok()) << loaded.err;
        }
        releaseInstalled_ = true;
        auto installed =
            helm({"-n", kSystemNamespace, "upgrade", "scalableapp",
                  folder + "/source/charts/scalableapp", "--reset-values", "-f",
                  folder + "/values.yaml", "--set-string",
                  "image.tag=" + commit_ + ",database.patroniImage=scalableapp-patroni:" + commit_,
                  "--set", "chaos.enabled=false,resources.limits.cpu=null", "--wait"});
        ASSERT_TRUE(installed.ok()) << installed.err;
    }

    void upgradeToCheckout() {
        releaseInstalled_ = false;
        auto upgraded = helm({"-n", kSystemNamespace, "upgrade", "scalableapp", E2E_CHART,
                              "--reset-values", "-f", values_, "--wait"});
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

    void restart(const std::string& tier) const {
        const auto selector = "scalableapp.dev/tier=" + tier;
        const auto before = list("pods", selector);
        auto asked = plugin({"restart", "shop", "--tier", tier});
        ASSERT_TRUE(asked.ok()) << asked.err;
        ASSERT_TRUE(eventually(420s, "every pod of " + tier + " is new", [&] {
            const auto now = readyPods("shop", tier);
            return now.size() == before.size() &&
                   std::none_of(before.begin(), before.end(), [&](const base::Json& old) {
                       return std::any_of(now.begin(), now.end(), [&](const base::Json& pod) {
                           return pod["metadata"]["uid"] == old["metadata"]["uid"];
                       });
                   });
        }));
        ASSERT_TRUE(becomesReady("shop", 180s));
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
    const std::string commit_;
    const std::string values_ = "/tmp/checkout-values-" + std::to_string(getpid()) + ".yaml";
    bool releaseInstalled_ = false;
};

class FirstRelease : public EarlierRelease {
  protected:
    FirstRelease() : EarlierRelease("914f9d6") {}
};

TEST_F(FirstRelease, IsUpgradedWithoutARestartAndItsDataSurvivesOne) {
    ASSERT_TRUE(loadOldest("redis"));
    ASSERT_NO_FATAL_FAILURE(installRelease());
    apply(
        appYaml("shop", "replicas: 1") +
        "  database: {replicas: 1, storage: {sizeGiB: 1}}\n"
        "  cache: {purpose: Session}\n"
        "  queue: {queues: [{name: orders}, {name: kept}]}\n"
        "  migration: {command: [/usr/bin/shop, --help]}\n"
        "  workers: [{name: orders, queue: orders, args: [worker], scaling: {minReplicas: 1}}]\n");
    ASSERT_TRUE(becomesReady("shop", 420s));
    apply(kClients);
    ASSERT_TRUE(kubectl({"wait", "--for=condition=Ready", "pod/clients"}).ok());
    fill();
    ASSERT_FALSE(HasFailure());
    const auto pods = podsOf("scalableapp.dev/app=shop");

    ASSERT_NO_FATAL_FAILURE(upgradeToCheckout());
    ASSERT_TRUE(eventually(120s, "the new operator reports the pending restarts",
                           [&] { return conditionIs("shop", "RestartPending", "True"); }));
    ASSERT_TRUE(becomesReady("shop", 120s));
    EXPECT_TRUE(throughout(15s, "every pod stays",
                           [&] { return podsOf("scalableapp.dev/app=shop") == pods; }));
    EXPECT_EQ(podsOf("scalableapp.dev/app=shop"), pods);

    for (const std::string tier : {"database", "cache", "queue"}) {
        EXPECT_THAT(base::textAt(condition("shop", "RestartPending"), "/message"),
                    HasSubstr("--tier " + tier));
        ASSERT_NO_FATAL_FAILURE(restart(tier));
    }
    EXPECT_FALSE(conditionIs("shop", "RestartPending", "True"));
    expectAllData();
}

TEST_F(FirstRelease, ItsDatabaseGetsBackupsAPoolerAndTlsWithoutLosingAWrite) {
    ASSERT_NO_FATAL_FAILURE(installRelease());
    const auto app =
        appYaml("shop", "replicas: 1") + "  database: {replicas: 1, storage: {sizeGiB: 1}";
    apply(app + "}\n");
    ASSERT_TRUE(becomesReady("shop", 240s));
    startWriter();
    ASSERT_NO_FATAL_FAILURE(upgradeToCheckout());

    apply(app + ", backup: {storage: {sizeGiB: 1}}, pooler: {}, tls: {required: true}}\n");
    ASSERT_TRUE(eventually(420s, "there is a backup",
                           [&] { return conditionIs("shop", "BackupReady", "True"); }));
    ASSERT_TRUE(becomesReady("shop", 180s));
    EXPECT_EQ(field("scalableapp", "shop", "/status/database/tls"), "Required");
    EXPECT_THAT(base::dumpJson(readyPods("shop").at(0)), HasSubstr("shop-pooler"));
    EXPECT_EQ(
        ask(primary(), "select current_setting('wal_level'), current_setting('shared_buffers')"),
        "replica|128MB\n");
    const auto until = acknowledged().numbers.size() + 10;
    ASSERT_TRUE(eventually(60s, "writes are acknowledged",
                           [&] { return acknowledged().numbers.size() > until; }));
    const auto written = acknowledged().numbers;
    EXPECT_EQ(missing(stored(), written), 0U);
}

class SecondRelease : public EarlierRelease {
  protected:
    SecondRelease() : EarlierRelease("c723826") {}

    static std::string sharded(const std::string& placement) {
        return appYaml("shop", "replicas: 1") +
               "  database: {replicas: 0, storage: {sizeGiB: 1}, backup: {storage: {sizeGiB: 1}}, "
               "pooler: {replicas: 1}, databases: [{name: old_ro}], "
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

TEST_F(SecondRelease, ItsShardsPoolerAndBackupsWorkAfterAnUpgrade) {
    ASSERT_NO_FATAL_FAILURE(installRelease());
    apply(sharded(""));
    ASSERT_TRUE(isPlaced("shop", "AwaitingSplit"));
    ASSERT_EQ(throughPooler("app",
                            "create table kept (id bigserial primary key, owner int not null); "
                            "create table settings (name text primary key); "
                            "insert into kept (owner) select generate_series(1, 1000)"),
              "");
    ASSERT_TRUE(plugin({"shards", "split", "shop"}).ok());
    ASSERT_TRUE(isPlaced("shop", "Placed"));
    ASSERT_EQ(throughPooler("shard_1", "insert into settings values ('astray')"), "");
    ASSERT_TRUE(plugin({"backup", "now", "shop"}, 300s).ok());
    const auto* servers = "scalableapp.dev/tier in (database,pooler,web)";
    const auto pods = podsOf(servers);
    const auto members = podsOf("scalableapp.dev/patroni");

    ASSERT_NO_FATAL_FAILURE(upgradeToCheckout());
    ASSERT_TRUE(eventually(120s, "the new operator reports the pending restarts",
                           [&] { return conditionIs("shop", "RestartPending", "True"); }));
    EXPECT_TRUE(throughout(10s, "every pod stays", [&] {
        return podsOf(servers) == pods && podsOf("scalableapp.dev/patroni") == members;
    }));
    expectRows();

    ASSERT_NO_FATAL_FAILURE(restart("database"));
    ASSERT_NO_FATAL_FAILURE(restart("pooler"));
    // Cluster 1 still has the release's bundle. The name `old_ro` is now reserved, and may stay.
    apply(sharded(", placement: [{shard: 0, cluster: 1}, {shard: 1, cluster: 0}]"));
    ASSERT_TRUE(isPlaced("shop", "Placed"));
    expectRows();
    EXPECT_TRUE(eventually(90s, "what a new application is refused is a warning", [&] {
        const auto status = plugin({"status", "shop"}).out;
        return status.find("the database old_ro") != std::string::npos &&
               status.find("public.settings") != std::string::npos;
    })) << plugin({"status", "shop"}).out;

    ASSERT_TRUE(kubectl({"create", "job", "try", "--from=cronjob/shop-rehearsal"}).ok());
    EXPECT_TRUE(eventually(180s, "the release's backup is restored",
                           [&] { return conditionIs("shop", "RehearsalPassed", "True"); }));
}

class ThirdRelease : public EarlierRelease {
  protected:
    ThirdRelease() : EarlierRelease("e03de7d") {}

    // The worker belongs to the release, and is the test's client of the bucket.
    static std::string withVersion(const std::string& version) {
        return appYaml("shop",
                       "replicas: 1, drainSeconds: 1, canary: {seconds: 30, promotion: Manual}") +
               "  env: [{name: APP_VERSION, value: " + version + "}]" +
               R"(
  loadBalancer: {}
  database: {replicas: 1, storage: {sizeGiB: 1}, backup: {storage: {sizeGiB: 1}}}
  runAsUser: 1000
  bucket: {storage: {sizeGiB: 1}}
  migration: {command: [/usr/bin/shop, --help]}
  workers:
    - {name: client, image: "base:1", health: {minReadySeconds: 0},
       command: [sh, -c, 'trap exit TERM; while sleep 1; do :; done']}
)";
    }

    std::string canaryStep() const { return field("scalableapp", "shop", "/status/canary/step"); }

    testing::AssertionResult canaryReaches(const std::string& step) const {
        return eventually(180s, "the step " + step, [&] { return canaryStep() == step; })
               << field("scalableapp", "shop", "/status/canary");
    }
};

TEST_F(ThirdRelease, KeepsItsFilesAndItsWithdrawnCanaryThroughAnUpgrade) {
    ASSERT_NO_FATAL_FAILURE(installRelease());
    apply(withVersion("serving"));
    ASSERT_TRUE(becomesReady("shop", 300s));
    requestFile("-X PUT -H 'Content-Type: text/plain' --data-binary uploaded");
    ask(primary(), "create table kept as select generate_series(1, 1000) n");
    ASSERT_TRUE(plugin({"backup", "now", "shop"}, 300s).ok());
    apply(withVersion("withdrawn"));
    ASSERT_TRUE(canaryReaches("Testing"));
    ASSERT_TRUE(plugin({"release", "abort", "shop"}).ok());
    ASSERT_TRUE(canaryReaches("Withdrawn"));
    ASSERT_TRUE(eventually(60s, "the canary's pod is gone",
                           [&] { return list("pods", "scalableapp.dev/tier=canary").empty(); }));
    const auto* longRunning = "scalableapp.dev/app=shop,!job-name";
    const auto pods = podsOf(longRunning);
    const auto migrations = podsOf("scalableapp.dev/tier=migration");

    ASSERT_NO_FATAL_FAILURE(upgradeToCheckout());
    ASSERT_TRUE(eventually(120s, "the new operator reports the pending restarts",
                           [&] { return conditionIs("shop", "RestartPending", "True"); }));
    EXPECT_TRUE(throughout(15s, "every pod stays", [&] { return podsOf(longRunning) == pods; }));
    EXPECT_EQ(podsOf(longRunning), pods);
    EXPECT_EQ(canaryStep(), "Withdrawn");
    EXPECT_EQ(requestFile(), "uploaded");

    const auto warnings = [&] { return field("scalableapp", "shop", "/status/warnings"); };
    sendVisitors({.requestsPerSecond = 100, .timeoutMilliseconds = 5000});
    const auto balancers = readyPods("shop", "loadBalancer");
    ASSERT_FALSE(balancers.empty());
    EXPECT_THAT(warnings(), HasSubstr("BalancerConfigOutdated"));
    // The command that 0.4's warning had.
    ASSERT_TRUE(
        kubectl({"annotate", "deployment", "shop-lb", "scalableapp.dev/restart-requested=true"})
            .ok());
    EXPECT_TRUE(eventually(180s, "the balancers are replaced", [&] {
        return std::ranges::all_of(balancers, [&](const base::Json& pod) {
            return gone("pod", base::textAt(pod, "/metadata/name"));
        });
    }));
    EXPECT_THAT(warnings(), testing::Not(HasSubstr("BalancerConfigOutdated")));
    expectNobodyFailed("the advised restart of the balancers");
    ASSERT_TRUE(kubectl({"delete", "pod", "visitors"}).ok());

    ASSERT_TRUE(kubectl({"delete", "deployment", "shop-web"}).ok());
    ASSERT_TRUE(eventually(60s, "the Deployment is recreated",
                           [&] { return exists("deployment", "shop-web"); }));
    EXPECT_THAT(field("deployment", "shop-web", "/spec/template"), HasSubstr("\"serving\""));

    const auto back = plugin({"release", "rollback", "shop"}, 240s);
    ASSERT_TRUE(back.ok()) << back.err;
    ASSERT_TRUE(isSeen());
    ASSERT_TRUE(becomesReady("shop", 180s));
    EXPECT_EQ(inWorker("echo $APP_VERSION"), "serving\n");
    EXPECT_EQ(podsOf("scalableapp.dev/tier=migration"), migrations);

    ASSERT_NO_FATAL_FAILURE(restart("bucket"));
    sendVisitors({.requestsPerSecond = 100, .timeoutMilliseconds = 5000});
    startWriter();
    ASSERT_TRUE(eventually(60s, "writes begin", [&] { return !acknowledged().numbers.empty(); }));
    ASSERT_NO_FATAL_FAILURE(restart("database"));
    const auto beforeEnd = acknowledged().numbers.size();
    expectNobodyFailed("the advised restart of the database");
    const auto written = acknowledged();
    std::cout << written.numbers.size() << " writes, longest gap " << written.longestGapMs
              << " ms\n";
    EXPECT_GT(written.numbers.size(), beforeEnd);
    EXPECT_EQ(missing(stored(), written.numbers), 0U);
    EXPECT_EQ(requestFile(), "uploaded");
    EXPECT_EQ(ask(primary(), "select count(*), sum(n) from kept"), "1000|500500\n");
    ASSERT_TRUE(kubectl({"create", "job", "try", "--from=cronjob/shop-rehearsal"}).ok());
    EXPECT_TRUE(eventually(180s, "the release's backup is restored",
                           [&] { return conditionIs("shop", "RehearsalPassed", "True"); }));
}

class ReleaseWithEveryTier : public EarlierRelease {
  protected:
    using EarlierRelease::EarlierRelease;
    void upgradeEveryTier();
};

void ReleaseWithEveryTier::upgradeEveryTier() {
    ASSERT_TRUE(loadOldest("redis"));
    ASSERT_NO_FATAL_FAILURE(installRelease());
    apply(appYaml("shop", "replicas: 1") + R"(  runAsUser: 1000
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
)");
    ASSERT_TRUE(becomesReady("shop", 420s));
    apply(kClients);
    ASSERT_TRUE(kubectl({"wait", "--for=condition=Ready", "pod/clients"}).ok());
    fill();
    requestFile("-X PUT -H 'Content-Type: text/plain' --data-binary uploaded");
    ASSERT_TRUE(plugin({"backup", "now", "shop"}, 300s).ok());
    ASSERT_FALSE(HasFailure());
    const auto* longRunning = "scalableapp.dev/app=shop,!job-name";
    const auto pods = podsOf(longRunning);
    const auto migrations = podsOf("scalableapp.dev/tier=migration");

    ASSERT_NO_FATAL_FAILURE(upgradeToCheckout());
    ASSERT_TRUE(eventually(120s, "the new operator reports the pending restarts",
                           [&] { return conditionIs("shop", "RestartPending", "True"); }));
    ASSERT_TRUE(becomesReady("shop", 120s));
    EXPECT_TRUE(throughout(15s, "every pod stays", [&] { return podsOf(longRunning) == pods; }));
    EXPECT_EQ(podsOf(longRunning), pods);
    EXPECT_EQ(podsOf("scalableapp.dev/tier=migration"), migrations);

    for (const std::string tier :
         {"database", "pooler", "bucket", "cache", "queue", "loadBalancer", "cdn"}) {
        ASSERT_NO_FATAL_FAILURE(restart(tier));
    }
    expectAllData();
    EXPECT_EQ(requestFile(), "uploaded");
    ASSERT_TRUE(kubectl({"create", "job", "try", "--from=cronjob/shop-rehearsal"}).ok());
    EXPECT_TRUE(eventually(180s, "the release's backup is restored",
                           [&] { return conditionIs("shop", "RehearsalPassed", "True"); }));
}

class FourthRelease : public ReleaseWithEveryTier {
  protected:
    FourthRelease() : ReleaseWithEveryTier("677c2f8") {}
};

TEST_F(FourthRelease, EveryTierKeepsItsPodsAndItsDataThroughAnUpgrade) {
    upgradeEveryTier();
}

class FifthRelease : public ReleaseWithEveryTier {
  protected:
    FifthRelease() : ReleaseWithEveryTier("ca9fd95") {}
};

TEST_F(FifthRelease, EveryTierKeepsItsPodsAndItsDataThroughAnUpgrade) {
    upgradeEveryTier();
}

class SixthRelease : public ReleaseWithEveryTier {
  protected:
    SixthRelease() : ReleaseWithEveryTier("5c8bec03") {}
};

TEST_F(SixthRelease, EveryTierKeepsItsPodsAndItsDataThroughAnUpgrade) {
    upgradeEveryTier();
}

class SeventhRelease : public ReleaseWithEveryTier {
  protected:
    SeventhRelease() : ReleaseWithEveryTier("757b0fa6") {}
};

TEST_F(SeventhRelease, EveryTierKeepsItsPodsAndItsDataThroughAnUpgrade) {
    upgradeEveryTier();
}

}  // namespace
