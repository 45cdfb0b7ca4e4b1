// Moving into the operator's database, and up to a newer PostgreSQL, under a client that writes.
#include <gmock/gmock.h>

#include <iostream>

#include "e2e/servers/writer.h"

namespace {

using namespace e2e;
using testing::HasSubstr;

constexpr const char* kSmallRequests = "resources: {requests: {cpu: 50m, memory: 64Mi}}";

// A server that the operator does not run, with a login that is no superuser. It has the default
// version, because 18.6 cannot load a schema of 17.12 (docs/database.md#image-and-pods).
constexpr const char* kSource = R"yaml(apiVersion: v1
kind: Pod
metadata: {name: source, labels: {name: source}}
spec:
  terminationGracePeriodSeconds: 1
  securityContext: {runAsNonRoot: true, runAsUser: 999, seccompProfile: {type: RuntimeDefault}}
  containers:
  - name: postgres
    image: postgres:18
    imagePullPolicy: IfNotPresent
    securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
    env: [{name: PGHOST, value: /tmp}, {name: PGDATA, value: /tmp/data}]
    readinessProbe: {tcpSocket: {port: 5432}, periodSeconds: 1}
    command:
    - sh
    - -ec
    - |
      initdb --no-sync
      printf '%s\n' "create role old login replication password 'old'" 'create database app owner old' | postgres --single postgres
      echo 'host all all all scram-sha-256' >>$PGDATA/pg_hba.conf
      exec postgres -h '*' -k /tmp -c wal_level=logical
---
apiVersion: v1
kind: Service
metadata: {name: source}
spec: {selector: {name: source}, ports: [{port: 5432}]}
---
apiVersion: v1
kind: Secret
metadata: {name: old}
stringData: {uri: "postgresql://old:old@source/app"}
)yaml";

class Moving : public DatabaseTest {
  protected:
    std::string status(const std::string& pointer) const {
        const auto app = get("scalableapp", "shop").value_or(base::Json::object());
        const auto* value = base::at(app, "/status" + pointer);
        return value == nullptr     ? ""
               : value->is_string() ? value->get<std::string>()
                                    : value->dump();
    }

    testing::AssertionResult statusBecomes(const std::string& pointer, const std::string& value,
                                           std::chrono::seconds bound = 180s) const {
        return eventually(bound, pointer + " is " + value,
                          [&] { return status(pointer) == value; });
    }

    testing::AssertionResult says(const std::string& type, const std::string& words) const {
        return eventually(180s, type + " says " + words, [&] {
            return base::textAt(condition("shop", type), "/message").find(words) !=
                   std::string::npos;
        });
    }

    testing::AssertionResult writesGoOn() const {
        const auto before = acknowledged().numbers.size();
        return eventually(90s, "writes are acknowledged",
                          [&] { return acknowledged().numbers.size() > before + 3; });
    }

    static std::string version(int image, int replicas, const std::string& more = "") {
        return withDatabase(std::string(kSmallRequests) + ", backup: {storage: {sizeGiB: 1}, " +
                            kSmallRequests + "}, image: \"postgres:" + std::to_string(image) +
                            "\", replicas: " + std::to_string(replicas) + more);
    }

    void startAt15(int replicas, const std::string& more = "") const {
        apply(version(15, replicas, more));
        ASSERT_TRUE(becomesReady("shop", 240s));
        startWriter();
        ASSERT_TRUE(writesGoOn());
    }

    void expectRuns(const std::string& major) const {
        ASSERT_TRUE(statusBecomes("/database/majorVersion", major, 300s));
        ASSERT_TRUE(becomesReady("shop", 180s));
        EXPECT_EQ(ask(primary(), "select current_setting('server_version_num')::int / 10000"),
                  major + "\n");
    }

    void expectNothingLost() const {
        ASSERT_TRUE(writesGoOn());
        const auto written = acknowledged();
        EXPECT_EQ(missing(stored(), written.numbers), 0U);
        std::cout << "longest time without a write: " << written.longestGapMs << " ms\n";
    }
};

TEST_F(Moving, AnExternalDatabaseIsImportedWhileItServes) {
    apply(kSource);
    apply(shop("  database: {external: {secretName: old}}\n"));
    ASSERT_TRUE(becomesReady("shop"));
    startWriter("old");
    ASSERT_TRUE(writesGoOn());
    ask("source", "set role old; create table notes (n int)");

    const std::string managed = std::string(kSmallRequests) + ", replicas: 1";
    apply(withDatabase(managed + ", import: {secretName: old}"));
    ASSERT_TRUE(says("DatabaseImported", "public.notes"));
    ask("source", "alter table notes replica identity full");
    ASSERT_TRUE(statusBecomes("/database/import/step", "Following"));
    EXPECT_THAT(tryApply(withDatabase(managed)).err, HasSubstr("may not be removed"));
    ASSERT_TRUE(becomesReady("shop"));
    ASSERT_TRUE(plugin({"switchover", "shop"}).ok());
    ASSERT_TRUE(becomesReady("shop"));
    ASSERT_TRUE(writesGoOn());
    EXPECT_THAT(base::dumpJson(readyPods("shop").at(0)), HasSubstr(R"("name":"old")"));

    const auto cut = plugin({"import", "cutover", "shop", "-o", "json"});
    ASSERT_TRUE(cut.ok()) << cut.err;
    EXPECT_THAT(cut.out, HasSubstr("Succeeded"));
    EXPECT_EQ(missing(stored(), acknowledged().numbers), 0U);
    EXPECT_EQ(status("/database/import/copies"), "1");
    ASSERT_TRUE(becomesReady("shop"));
    EXPECT_THAT(base::dumpJson(readyPods("shop").at(0)), HasSubstr("shop-database"));
    EXPECT_TRUE(tryApply(withDatabase(managed)).ok());
}

TEST_F(Moving, AnUpgradeFrom15To17LosesNothingAndHasAWayBack) {
    ASSERT_NO_FATAL_FAILURE(startAt15(0));
    apply(version(17, 0, ", upgradeTo: 17"));
    ASSERT_NO_FATAL_FAILURE(expectRuns("17"));
    ASSERT_NO_FATAL_FAILURE(expectNothingLost());
    ask(primary(), "create table later ()");

    apply(version(15, 0, ", upgradeTo: 15"));
    ASSERT_NO_FATAL_FAILURE(expectRuns("15"));
    EXPECT_EQ(ask(primary(), "select count(*) > 0, to_regclass('later') is null from written"),
              "t|t\n");
    apply(version(15, 0));
    EXPECT_TRUE(statusBecomes("/database/keptMajorVersion", ""));
}

TEST_F(Moving, AnUpgradeWithStandbysIsCheckedAndSurvivesAKilledJob) {
    const std::string icu = ", locale: de-DE";
    ASSERT_NO_FATAL_FAILURE(startAt15(2, icu));
    ASSERT_TRUE(plugin({"switchover", "shop", "--to", "shop-pg-2"}).ok());
    ask(primary(), "create table words (word text primary key); create table odd (f regproc)");
    apply(version(17, 2, icu + ", upgradeTo: 17"));
    ASSERT_TRUE(says("Ready", "public.odd.f"));
    ASSERT_TRUE(writesGoOn());
    ask(primary(), "drop table odd");
    apply(version(15, 2, icu));
    ASSERT_TRUE(statusBecomes("/database/failedUpgrade/to", ""));

    apply(version(17, 2, icu + ", upgradeTo: 17"));
    ASSERT_TRUE(statusBecomes("/operations/0/step", "Upgrading", 300s));
    ASSERT_TRUE(eventually(60s, "the Job's pod is deleted while it runs", [&] {
        return kubectl({"delete", "pod", "-l", "scalableapp.dev/role=upgrade", "-o", "name",
                        "--field-selector=status.phase=Running"})
            .out.starts_with("pod/");
    }));
    ASSERT_NO_FATAL_FAILURE(expectRuns("17"));
    ASSERT_NO_FATAL_FAILURE(expectNothingLost());
    EXPECT_EQ(ask(primary(),
                  "select datcollversion = pg_database_collation_actual_version(oid) "
                  "from pg_database where datname = 'app'"),
              "t\n");
    const auto backup = plugin({"backup", "now", "shop"});
    ASSERT_TRUE(backup.ok()) << backup.err;
    ASSERT_TRUE(plugin({"switchover", "shop"}).ok());

    apply(version(15, 2, icu + ", upgradeTo: 15"));
    ASSERT_NO_FATAL_FAILURE(expectRuns("15"));
    EXPECT_TRUE(writesGoOn());
    const auto again = plugin({"backup", "now", "shop"});
    EXPECT_TRUE(again.ok()) << again.err;
}

}  // namespace
