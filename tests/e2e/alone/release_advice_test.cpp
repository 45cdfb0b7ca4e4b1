// The commands that the status of a release advises, run as they are printed, under traffic.
#include <gmock/gmock.h>

#include "e2e/support/visitors.h"

namespace release_advice_test {
namespace {

using namespace e2e;
using testing::HasSubstr;

class ReleaseAdvice : public VisitedTest {
  protected:
    void start(const std::string& manifest) {
        apply(manifest);
        ASSERT_TRUE(becomesReady("shop", 240s));
        sendVisitors({.requestsPerSecond = 20, .timeoutMilliseconds = 5000});
    }

    testing::AssertionResult becomesSo(const std::string& pointer, const std::string& text) const {
        return eventually(120s, pointer + " has " + text,
                          [&] {
                              return field("scalableapp", "shop", pointer).find(text) !=
                                     std::string::npos;
                          })
               << field("scalableapp", "shop", pointer);
    }

    void rollBack() const {
        const auto done = plugin({"release", "rollback", "shop"}, 180s);
        ASSERT_TRUE(done.ok()) << done.err;
        ASSERT_TRUE(isSeen());
        ASSERT_TRUE(becomesReady("shop"));
    }
};

TEST_F(ReleaseAdvice, ForAMigrationThatHangsOrFails) {
    const auto migrating = [](const std::string& script) {
        return appYaml("shop", "replicas: 1, drainSeconds: 3") +
               "  runAsUser: 1000\n  migration: {command: [sh, -c, '" + script +
               "'], overrides: {podTemplatePatch: {spec: {containers: "
               "[{name: task, image: \"tools:1\"}]}}}}\n";
    };
    ASSERT_NO_FATAL_FAILURE(start(migrating("true")));
    const auto good = field("scalableapp", "shop", "/spec");

    apply(migrating("trap exit TERM; while sleep 1; do :; done"));
    ASSERT_TRUE(eventually(60s, "the migration runs",
                           [&] { return readyPods("shop", "migration").size() == 1; }));
    // The whole name of the pod could be redacted as a random string.
    apply(migrating("echo no column in ${HOSTNAME##*-}; exit 1"));
    ASSERT_TRUE(becomesSo("/status/conditions", "waits for the earlier migration"));
    followAdvice("delete job");

    ASSERT_TRUE(becomesSo("/status/migration/lastLogLines/0", "no column"));
    const auto first = field("scalableapp", "shop", "/status/migration/lastLogLines/0");
    EXPECT_THAT(followAdvice("logs").out, HasSubstr(first));
    followAdvice("delete job");
    ASSERT_TRUE(eventually(60s, "the migration has failed in another pod", [&] {
        const auto line = field("scalableapp", "shop", "/status/migration/lastLogLines/0");
        return line.starts_with("no column") && line != first;
    }));

    ASSERT_NO_FATAL_FAILURE(rollBack());
    EXPECT_EQ(field("scalableapp", "shop", "/spec"), good);
    expectNobodyFailed("the advice for a migration");
}

TEST_F(ReleaseAdvice, ForAMigrationThatFailsInOneShard) {
    const auto sharded = appYaml("shop", "replicas: 1, drainSeconds: 3") +
                         "  database: {replicas: 0, storage: {sizeGiB: 1}, pooler: {replicas: 1}, "
                         "sharding: {logicalShards: 2, clusters: 1}}\n";
    const auto inShard = [&](const std::string& shard, const std::string& sql) {
        return plugin({"psql", "shop", "--as-app", "--shard=" + shard, "--", "-Atc", sql});
    };
    ASSERT_NO_FATAL_FAILURE(start(sharded));
    ASSERT_TRUE(inShard("1", "create table notes ()").ok());

    // It would also fail if it ran again in the shard that is done.
    apply(sharded + R"yaml(  env: [{name: APP_VERSION, value: next}]
  migration:
    command: [psql, "$(DATABASE_URL)", -c, "create table notes (id int primary key)"]
    overrides:
      podTemplatePatch:
        spec: {containers: [{name: task, image: "postgres:17", securityContext: {runAsUser: 999}}]}
)yaml");
    ASSERT_TRUE(becomesSo("/status/conditions", "to resume there"));
    EXPECT_THAT(followAdvice("logs").out, HasSubstr("already exists"));
    ASSERT_TRUE(inShard("1", "drop table notes").ok());
    followAdvice("delete job");
    ASSERT_TRUE(becomesReady("shop", 180s));
    for (const char* shard : {"0", "1"}) {
        EXPECT_EQ(inShard(shard, "select count(id) from notes").out, "0\n");
    }
    EXPECT_THAT(field("deployment", "shop-web", "/spec/template"), HasSubstr("\"next\""));
    expectNobodyFailed("the advice for a shard");
}

TEST_F(ReleaseAdvice, WorksAfterTheWebDeploymentWasDeletedDuringAHold) {
    apply(appYaml("shop", "replicas: 1, drainSeconds: 0"));
    ASSERT_TRUE(becomesReady("shop"));
    const auto serving = field("deployment", "shop-web", "/spec/template");
    apply(appYaml("shop", "replicas: 1, drainSeconds: 0, env: [{name: NEW, value: x}]") +
          "  migration: {command: [/usr/bin/shop, --no-such-option]}\n");
    ASSERT_TRUE(becomesSo("/status/conditions", "MigrationFailed"));
    ASSERT_TRUE(cluster({"delete", "deployment", "shop-web", "-n",
                         field("scalableapp", "shop", "/metadata/namespace")})
                    .ok());
    ASSERT_TRUE(eventually(60s, "the Deployment is back with the serving release", [&] {
        return field("deployment", "shop-web", "/spec/template") == serving;
    }));
    ASSERT_NO_FATAL_FAILURE(rollBack());
}

TEST_F(ReleaseAdvice, ForACanaryThatWaitsOrIsWithdrawn) {
    const auto checkedAt = [](const std::string& path) {
        return appYaml("shop",
                       "replicas: 1, drainSeconds: 3, canary: {seconds: 30, promotion: Manual}, "
                       "env: [{name: APP_VERSION, value: \"" +
                           path + "\"}], health: {path: \"" + path + "\"}");
    };
    ASSERT_NO_FATAL_FAILURE(start(checkedAt("/healthz")));
    const auto abortTest = [&] {
        ASSERT_TRUE(becomesSo("/status/canary/step", "Testing"));
        ASSERT_TRUE(plugin({"release", "abort", "shop"}).ok());
        ASSERT_TRUE(becomesSo("/status/canary/step", "Withdrawn"));
    };

    apply(checkedAt("/"));
    ASSERT_NO_FATAL_FAILURE(abortTest());
    followAdvice("scalableapp release retry");
    ASSERT_TRUE(becomesSo("/status/canary/step", "Testing"));
    followAdvice("scalableapp release promote");
    ASSERT_TRUE(becomesSo("/status/canary/step", "Promoted"));
    ASSERT_TRUE(becomesReady("shop"));
    const auto good = field("scalableapp", "shop", "/spec");

    apply(checkedAt("/no-such-path"));
    ASSERT_TRUE(becomesSo("/status/canary/step", "Starting"));
    ASSERT_TRUE(plugin({"release", "abort", "shop"}).ok());
    followAdvice("scalableapp release rollback");
    ASSERT_TRUE(isSeen());
    ASSERT_TRUE(becomesReady("shop"));
    EXPECT_EQ(field("scalableapp", "shop", "/spec"), good);
    expectNobodyFailed("the advice for a canary");
}

}  // namespace
}  // namespace release_advice_test
