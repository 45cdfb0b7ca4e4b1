// Servers that cannot work: `Ready` names the cause, and its remedy brings them back.
#include <iostream>

#include "e2e/servers/writer.h"

namespace {

using namespace e2e;

class ServerCauses : public DatabaseTest {
  protected:
    void TearDown() override {
        DatabaseTest::TearDown();
        cluster({"delete", "persistentvolume", ns(), "--ignore-not-found", "--wait=false"});
    }

    testing::AssertionResult readySays(const std::string& words) const {
        std::string message;
        auto begin = std::chrono::steady_clock::now();
        auto said = eventually(120s, words, [&] {
            message = base::textAt(condition("shop", "Ready"), "/message");
            return message.find(words) != std::string::npos;
        });
        std::cout << "after " << (std::chrono::steady_clock::now() - begin) / 1s
                  << " s: " << message << "\n";
        return said;
    }

    // The local cluster's volumes have no size. A pod's tmpfs has one, so it serves as a volume of
    // the class that is called as the namespace.
    void provideSmallVolume() const {
        apply(R"(apiVersion: v1
kind: Pod
metadata: {name: disk}
spec:
  nodeName: kn1
  terminationGracePeriodSeconds: 1
  securityContext: {runAsNonRoot: true, runAsUser: 999, seccompProfile: {type: RuntimeDefault}}
  volumes: [{name: disk, emptyDir: {medium: Memory, sizeLimit: 256Mi}}]
  containers:
  - name: disk
    image: tools:1
    command: [sleep, infinity]
    volumeMounts: [{name: disk, mountPath: /disk}]
    securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
)");
        ASSERT_TRUE(kubectl({"wait", "pod/disk", "--for=condition=Ready"}).ok());
        apply("apiVersion: v1\nkind: PersistentVolume\nmetadata: {name: " + ns() +
              "}\nspec:\n  storageClassName: " + ns() +
              "\n  hostPath: {type: Directory, path: /var/lib/kubelet/pods/" +
              field("pod", "disk", "/metadata/uid") + R"(/volumes/kubernetes.io~empty-dir/disk}
  capacity: {storage: 10Gi}
  accessModes: [ReadWriteOnce]
  nodeAffinity:
    required:
      nodeSelectorTerms:
      - matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [kn1]}]
)");
    }
};

TEST_F(ServerCauses, AnImageWithoutThePrograms) {
    for (const auto& [tier, more] : {std::pair<std::string, std::string>("database", "replicas: 0"),
                                     {"cache", "memoryMiB: 64"},
                                     {"queue", "queues: [{name: orders}]"}}) {
        apply(shop("  " + tier + ": {image: \"tools:1\", " + more + "}\n"));
        ASSERT_TRUE(readySays(tier + ": ImageLacksPrograms \"tools:1\""));
        becomes(base::dumpJson({{"spec", {{tier, {{"image", nullptr}}}}}}));
    }
}

TEST_F(ServerCauses, APendingClaimAndAFullDisk) {
    if (!havePower()) {
        GTEST_SKIP() << "needs the nodes of the local cluster";
    }
    apply(shop("  database: {replicas: 0, storage: {storageClassName: " + ns() + "}}\n"));
    ASSERT_TRUE(readySays("database: ClaimPending \"data-shop-pg-0\""));
    provideSmallVolume();
    ASSERT_TRUE(becomesReady("shop", 240s));
    ASSERT_EQ(ask("shop-pg-0", "create table written as select 1 as number"), "SELECT 1\n");

    kubectl({"exec", "disk", "--", "cp", "/dev/zero", "/disk/ballast"});
    ASSERT_TRUE(readySays("database: DiskFull \"data-shop-pg-0\""));
    // A member that starts on a full disk has to say so too.
    ASSERT_TRUE(kubectl({"delete", "pod", "shop-pg-0", "--wait=false"}).ok());
    auto before = field("pod", "shop-pg-0", "/metadata/uid");
    ASSERT_TRUE(eventually(120s, "another pod runs", [&] {
        kubectl({"exec", "disk", "--", "sh", "-c", "cat /dev/zero >>/disk/ballast"});
        return field("pod", "shop-pg-0", "/metadata/uid") != before &&
               field("pod", "shop-pg-0", "/status/phase") == "Running";
    }));
    ASSERT_TRUE(readySays("database: DiskFull \"data-shop-pg-0\""));

    ASSERT_TRUE(kubectl({"exec", "disk", "--", "rm", "/disk/ballast"}).ok());
    ASSERT_TRUE(becomesReady("shop", 240s));
    EXPECT_TRUE(eventually(30s, "the row is there", [&] { return stored() == std::set{1}; }));
}

TEST_F(ServerCauses, AParameterThatKeepsPostgresqlFromStarting) {
    // The value is in range, but no machine has the memory for so many locks.
    auto mistaken = withDatabase(
        R"(replicas: 0, parameters: [{name: max_locks_per_transaction, value: "2147483647"}])");
    apply(mistaken);
    ASSERT_TRUE(readySays("database: CrashLoopBackOff"));
    becomes(R"({"spec":{"database":{"parameters":null}}})");

    apply(mistaken);
    ASSERT_TRUE(readySays("database: PostgreSQLDown \"shop-pg-0\""));
    becomes(R"({"spec":{"database":{"parameters":null}}})");
}

TEST_F(ServerCauses, AnUnknownTimeZoneEndsNoMember) {
    auto inZone = [](const std::string& zone) {
        return withDatabase("replicas: 0, parameters: [{name: timezone, value: " + zone + "}]");
    };
    apply(inZone("Asia/Tokyo"));
    ASSERT_TRUE(becomesReady("shop", 240s));
    apply(inZone("Berlin"));
    ASSERT_TRUE(readySays("database: InvalidParameter \"timezone\""));
    ASSERT_TRUE(kubectl({"delete", "pod", "shop-pg-0"}).ok());
    EXPECT_TRUE(eventually(120s, "the member starts with the time zone that it had",
                           [&] { return ask("shop-pg-0", "show timezone") == "Asia/Tokyo\n"; }));
    apply(inZone("Europe/Berlin"));
    EXPECT_TRUE(eventually(60s, "the correction reaches the member",
                           [&] { return ask("shop-pg-0", "show timezone") == "Europe/Berlin\n"; }));
    EXPECT_TRUE(becomesReady("shop"));
}

TEST_F(ServerCauses, ABrokerThatBlocksPublishers) {
    apply(shop("  queue: {queues: [{name: orders}]}\n"));
    ASSERT_TRUE(becomesReady("shop", 240s));
    auto control = [&](const std::string& command) {
        auto done = kubectl(
            {"exec", "shop-rabbitmq-1", "--", "bash", "-c",
             "HOME=/var/lib/rabbitmq PATH=/usr/lib/rabbitmq/bin:$PATH rabbitmqctl " + command});
        EXPECT_TRUE(done.ok()) << done.err;
    };
    control("set_disk_free_limit 1000000GB");
    ASSERT_TRUE(readySays("queue: DiskAlarm \"shop-rabbitmq-1\""));
    // The operator asks another broker every half minute, and each must know of the alarm.
    EXPECT_FALSE(
        kubectl({"wait", "scalableapp/shop", "--for=condition=QueueReady", "--timeout=35s"}, "",
                60s)
            .ok());
    control("set_disk_free_limit 256MB");
    ASSERT_TRUE(becomesReady("shop"));

    control("set_vm_memory_high_watermark absolute 1MB");
    ASSERT_TRUE(readySays("queue: MemoryAlarm \"shop-rabbitmq-1\""));
    change(R"({"spec":{"queue":{"resources":{"limits":{"memory":"600Mi"}}}}})");
    EXPECT_TRUE(becomesReady("shop", 300s));
}

class DatabaseChecks : public ServerCauses {
  protected:
    // Runs the command that the message of `Ready` gives in its last pair of backticks.
    void followAdvice(const std::string& input = "") const {
        auto message = base::textAt(condition("shop", "Ready"), "/message");
        message.erase(message.rfind('`'));
        const auto command = message.substr(message.rfind('`') + 1);
        auto done =
            run({"/bin/sh", "-c",
                 "PATH=" E2E_PLUGIN_FOLDER ":$PATH; $KUBECTL " + command.substr(command.find(' '))},
                input);
        ASSERT_TRUE(done.ok()) << command << ": " << done.err;
    }
};

TEST_F(DatabaseChecks, ALostDatabaseAndLostDataAreNamedWithACommandThatWorks) {
    apply(withDatabase("replicas: 0"));
    ASSERT_TRUE(becomesReady("shop", 240s));
    EXPECT_EQ(field("scalableapp", "shop", "/status/database/members/0/login"), "Works");

    ASSERT_TRUE(
        kubectl({"exec", "shop-pg-0", "-c", "postgres", "--", "dropdb", "--force", "app"}).ok());
    ASSERT_TRUE(readySays("database: DatabaseMissing"));
    EXPECT_TRUE(conditionIs("shop", "DatabaseReady", "False"));
    ASSERT_NO_FATAL_FAILURE(followAdvice());
    ASSERT_TRUE(becomesReady("shop"));

    ASSERT_TRUE(kubectl({"delete", "pvc/data-shop-pg-0", "pod/shop-pg-0"}).ok());
    ASSERT_TRUE(readySays("database: DataMissing"));
    ASSERT_NO_FATAL_FAILURE(followAdvice());
    ASSERT_TRUE(becomesReady("shop", 240s));
}

TEST_F(DatabaseChecks, APasswordFollowsItsSecretAndAReadOnlyRoleIsNamed) {
    apply(withDatabase("replicas: 0"));
    ASSERT_TRUE(becomesReady("shop", 240s));
    ASSERT_TRUE(kubectl({"patch", "secret", "shop-database", "-p",
                         R"({"stringData":{"password":"another"}})"})
                    .ok());
    auto loginWorks = [&] {
        return kubectl({"exec", "shop-pg-0", "-c", "postgres", "--", "psql",
                        "postgresql://app:another@127.0.0.1/app", "-c", "select"})
            .ok();
    };
    ASSERT_TRUE(eventually(120s, "the Secret's password works", loginWorks));
    ask(primary(), "alter role app password 'by hand'");
    ASSERT_TRUE(eventually(30s, "it works again", loginWorks));
    ask(primary(), "alter role app nologin");
    ASSERT_TRUE(readySays("database: LoginFailed"));
    ASSERT_NO_FATAL_FAILURE(followAdvice());
    ASSERT_TRUE(becomesReady("shop"));

    ask(primary(), "alter role app set default_transaction_read_only = on");
    ASSERT_TRUE(readySays("database: ReadOnly"));
    ASSERT_NO_FATAL_FAILURE(followAdvice());
    ask(primary(), "alter role app reset all; alter role app connection limit 0");
    ASSERT_TRUE(readySays("database: TooManyConnections"));
    EXPECT_TRUE(conditionIs("shop", "Ready", "True"));
}

TEST_F(DatabaseChecks, AStandbyThatCannotFollowServesNoReadsAndIsClonedAgain) {
    apply(withDatabase("replicas: 1") + "  deletionPolicy: Delete\n");
    ASSERT_TRUE(becomesReady("shop", 240s));
    const std::string leader = primary();
    const std::string standby = leader == "shop-pg-0" ? "shop-pg-1" : "shop-pg-0";
    // While the standby is locked out, the primary writes more WAL than it keeps.
    auto alone = [&](const std::string& sql) {
        ask(leader, "set synchronous_commit = local; " + sql);
    };
    auto editAccessRules = [&](const std::string& script) {
        kubectl({"exec", leader, "-c", "postgres", "--", "sed", "-i", script,
                 "/data/pgdata/pg_hba.conf"});
        alone("select pg_reload_conf()");
    };
    editAccessRules("1i host replication all " + field("pod", standby, "/status/podIP") +
                    "/32 reject");
    alone("select pg_terminate_backend(pid) from pg_stat_replication");
    alone("create table written as select generate_series(1, 100)");
    alone(
        "select pg_logical_emit_message(false, '', ''), pg_switch_wal() from generate_series(1, "
        "24)");
    alone("checkpoint");
    ASSERT_TRUE(readySays("database: StandbyCannotFollow \"" + standby + "\""));
    ASSERT_TRUE(eventually(60s, "only the primary serves reads", [&] {
        return readyPods("shop", "database").size() == 1 &&
               field("service", "shop-pg-ro", "/spec/selector/scalableapp.dev~1role").empty();
    }));
    EXPECT_EQ(ask(standby, "select pg_is_in_recovery()"), "t\n") << "wiped without evidence";

    editAccessRules("1d");
    ASSERT_TRUE(becomesReady("shop", 240s));
    EXPECT_EQ(ask(standby, "select count(*) from written"), "100\n");
    EXPECT_NE(kubectl({"logs", standby, "-c", "postgres"}).out.find("cloning the primary again"),
              std::string::npos);

    ASSERT_TRUE(kubectl({"delete", "scalableapp", "shop"}).ok());
    EXPECT_TRUE(eventually(120s, "its claims go with it",
                           [&] { return list("persistentvolumeclaims").empty(); }));
}

}  // namespace
