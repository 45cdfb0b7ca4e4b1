// On a network that admits a new pod to its NetworkPolicies only after seconds, as that of k3s does.
#include <gmock/gmock.h>

#include "e2e/support/cluster.h"

namespace {

using namespace e2e;

class LatePolicies : public ClusterTest {
  protected:
    void SetUp() override {
        if (!havePower()) {
            GTEST_SKIP() << "switches enforcement on: on the local cluster only";
        }
        ClusterTest::SetUp();
        const auto enforced = power({"network-policies", "late"});
        ASSERT_TRUE(enforced.ok()) << enforced.err;
    }

    void TearDown() override {
        if (havePower()) {
            EXPECT_TRUE(power({"network-policies", "off"}).ok());
        }
        ClusterTest::TearDown();
    }

    // Without a second attempt.
    void expectJobSucceeds(const std::string& cronJob) const {
        const auto job = "once-" + cronJob;
        ASSERT_TRUE(kubectl({"create", "job", job, "--from=cronjob/" + cronJob}).ok());
        ASSERT_TRUE(eventually(180s, job + " has run", [&] {
            return !(field("job", job, "/status/succeeded") + field("job", job, "/status/failed"))
                        .empty();
        }));
        EXPECT_EQ(field("job", job, "/status/failed"), "")
            << kubectl({"logs", "job/" + job, "--all-containers"}).out;
    }
};

// This pod has no init container, and shows that the network really refuses a newcomer.
constexpr const char* kImpatient = R"(apiVersion: v1
kind: Pod
metadata: {name: impatient, labels: {scalableapp.dev/app: shop}}
spec:
  restartPolicy: Never
  securityContext: {runAsNonRoot: true, runAsUser: 999, seccompProfile: {type: RuntimeDefault}}
  containers:
  - name: client
    image: postgres:17
    command: [pg_isready, -h, shop-pg-rw]
    securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
)";

TEST_F(LatePolicies, DelayMigrationsJobsRunsBackupsAndRehearsalsWithoutFailingThem) {
    apply(appYaml("shop", "replicas: 1") +
          "  database: {replicas: 0, storage: {sizeGiB: 1}, backup: {storage: {sizeGiB: 1}}}\n"
          "  migration: {command: [/usr/bin/shop, migrate]}\n"
          "  jobs: [{name: report, schedule: '0 0 1 1 *', command: [/usr/bin/shop, migrate]}]\n");
    ASSERT_TRUE(becomesReady("shop", 240s));
    EXPECT_EQ(field("scalableapp", "shop", "/status/migration/retries"), "");
    ASSERT_TRUE(eventually(180s, "there is a backup",
                           [&] { return conditionIs("shop", "BackupReady", "True"); }));
    apply(kImpatient);
    EXPECT_TRUE(eventually(60s, "a pod that connects at once is refused",
                           [&] { return field("pod", "impatient", "/status/phase") == "Failed"; }));

    const auto ran = plugin({"run", "shop", "--", "/usr/bin/shop", "migrate"}, 120s);
    EXPECT_THAT(ran.out, testing::HasSubstr("shop migrated")) << ran.err;
    for (const char* cronJob : {"shop-job-report", "shop-backup", "shop-rehearsal"}) {
        expectJobSucceeds(cronJob);
    }
}

}  // namespace
