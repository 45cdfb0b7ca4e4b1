// A power cut that ends before the pods are evicted: their init containers run a second time.
#include "e2e/support/cluster.h"

namespace {

using namespace e2e;

class DatabaseReboot : public ClusterTest {
  protected:
    RunResult shell(const std::string& script) const {
        return kubectl({"exec", "shop-pg-0", "-c", "postgres", "--", "sh", "-ec", script});
    }
};

TEST_F(DatabaseReboot, TheSamePodStartsOnWhatItLeft) {
    if (!havePower()) {
        GTEST_SKIP() << "needs the nodes of the local cluster";
    }
    apply(appYaml("shop", "replicas: 1") + R"(
  database:
    replicas: 0
    resources: {requests: {cpu: 50m}}
    overrides: {tolerations: [{operator: Exists, effect: NoExecute, tolerationSeconds: 300}]}
)");
    ASSERT_TRUE(becomesReady("shop", 240s));
    auto pod = field("pod", "shop-pg-0", "/metadata/uid");
    auto node = field("pod", "shop-pg-0", "/spec/nodeName");
    // A real power cut also loses what was not synced, which the local one does not.
    ASSERT_TRUE(
        shell("psql -d app -c 'create table written as select 42 as number'; "
              "cd /data/pgdata; rm complete; "
              "for file in postgresql.conf pg_hba.conf patroni.dynamic.json postmaster.opts; "
              "do head -c 300 /dev/zero >$file; done")
            .ok());

    EXPECT_TRUE(power({"node", "off", node}).ok());
    ASSERT_TRUE(power({"node", "on", node}).ok());
    EXPECT_TRUE(eventually(180s, "the member takes writes again", [&] {
        return shell("psql -Atqd app -c 'update written set number = number returning number'")
                   .out == "42\n";
    }));
    EXPECT_EQ(field("pod", "shop-pg-0", "/metadata/uid"), pod);
    EXPECT_TRUE(becomesReady("shop", 120s));
}

}  // namespace
