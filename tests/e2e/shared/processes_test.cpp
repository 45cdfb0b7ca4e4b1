// Workers, migrations and jobs with real controllers, a real scheduler and real kubelets.
#include <algorithm>

#include "e2e/support/cluster.h"

namespace {

using namespace e2e;
using base::Json;
using base::textAt;

class Processes : public ClusterTest {
  protected:
    // `tools:1` has a shell and runs as root: its pods start only with `runAsUser`.
    void applyWith(const std::string& processes) const {
        apply(
            "apiVersion: scalableapp.dev/v1alpha1\nkind: ScalableApp\nmetadata: {name: shop}\n"
            "spec:\n  runAsUser: 1000\n  env: [{name: GREETING, value: hello}]\n"
            "  web: {image: \"" +
            shopImage() + "\", replicas: 1, drainSeconds: 0}\n" + processes);
        ASSERT_TRUE(isSeen());
    }

    static std::string migration(const std::string& script) {
        return "  migration:\n    command: [sh, -c, '" + script +
               "']\n    overrides: {podTemplatePatch: {spec: {containers: [{name: task, image: "
               "\"tools:1\"}]}}}\n";
    }

    static std::string worker(const std::string& name, const std::string& script,
                              const std::string& more) {
        return "  workers:\n    - {name: " + name + ", image: \"tools:1\", command: [sh, -c, '" +
               script + "'], " + more + "}\n";
    }

    // The names of the tier's pods whose program runs, also of those that are terminating.
    std::vector<std::string> running(const std::string& tier) const {
        std::vector<std::string> out;
        for (const auto& pod : list("pods", "scalableapp.dev/tier=" + tier)) {
            if (base::at(pod, "/status/containerStatuses/0/state/running") != nullptr) {
                out.push_back(textAt(pod, "/metadata/name"));
            }
        }
        return out;
    }

    [[nodiscard]] testing::AssertionResult says(const std::string& type,
                                                const std::string& words) const {
        std::string message;
        auto result = eventually(90s, type + " says " + words, [&] {
            message = textAt(condition("shop", type), "/message");
            return message.find(words) != std::string::npos;
        });
        return result << "; it says: " << message;
    }
};

TEST_F(Processes, ASingletonNeverRunsTwice) {
    auto beat = [](const std::string& release) {
        return worker("beat",
                      "test $GREETING = hello || exit 1; trap \"sleep 6; exit\" TERM; echo " +
                          release + "; while sleep 1; do :; done",
                      "singleton: true, health: {minReadySeconds: 0}");
    };
    applyWith(beat("one"));
    ASSERT_TRUE(becomesReady("shop"));
    auto pods = running("workers");
    auto isReplacedWithoutOverlap = [&] {
        ASSERT_EQ(pods.size(), 1U);
        const auto old = pods.front();
        size_t most = 0;
        EXPECT_TRUE(eventually(90s, "another pod runs", [&] {
            pods = running("workers");
            most = std::max(most, pods.size());
            return pods.size() == 1 && pods.front() != old;
        }));
        EXPECT_EQ(most, 1U);
    };
    ASSERT_EQ(pods.size(), 1U);
    ASSERT_TRUE(kubectl({"delete", "pod", pods.front(), "--wait=false"}).ok());
    isReplacedWithoutOverlap();
    applyWith(beat("two"));
    isReplacedWithoutOverlap();
}

TEST_F(Processes, WorkersThatCrashDoNotReplaceGoodOnes) {
    const std::string more = "replicas: 2, maxProcessingSeconds: 1, health: {minReadySeconds: 12}";
    applyWith(worker("mail", "sleep 3600", more));
    ASSERT_TRUE(becomesReady("shop"));
    const auto good = running("workers");
    ASSERT_EQ(good.size(), 2U);
    applyWith(worker("mail", "sleep 3; exit 7", more));
    EXPECT_TRUE(throughout(15s, "the release is not Ready",
                           [&] { return conditionIs("shop", "Ready", "False"); }));
    EXPECT_TRUE(says("Ready", "workers/mail: CrashLoopBackOff: exit code 7"));
    for (const auto& pod : good) {
        EXPECT_TRUE(exists("pod", pod)) << pod;
    }
}

TEST_F(Processes, AMigrationIsNotOvertakenByTheNextRelease) {
    applyWith(migration("until test -e /dev/shm/done; do sleep 1; done"));
    ASSERT_TRUE(eventually(60s, "it runs", [&] { return running("migration").size() == 1; }));
    const auto first = running("migration").front();
    applyWith(migration("test $GREETING = hello"));
    EXPECT_TRUE(says("Migrated", "waits for the earlier migration"));
    EXPECT_EQ(list("jobs").size(), 1U);
    ASSERT_TRUE(kubectl({"exec", first, "--", "touch", "/dev/shm/done"}).ok());
    EXPECT_TRUE(becomesReady("shop"));
    EXPECT_EQ(field("pod", first, "/status/phase"), "Succeeded");
}

TEST_F(Processes, AMigrationThatLostItsServerRunsAgainAndLeavesItsLog) {
    applyWith(migration("echo postgres://app:geheim@db/app; echo connection refused; exit 1"));
    EXPECT_TRUE(says("Migrated", "retry 1 of 3"));
    EXPECT_TRUE(says("Migrated", "retry 2 of 3"));
    applyWith(migration("echo postgres://app:geheim@db/app; echo ERROR: no column; exit 1"));
    EXPECT_TRUE(says("Migrated", "ERROR: no column; the release goes no further"));
    ASSERT_TRUE(kubectl({"delete", "pods", "-l", "scalableapp.dev/tier=migration"}).ok());
    EXPECT_TRUE(says("Migrated", "its pod is gone"));
    EXPECT_EQ(field("scalableapp", "shop", "/status/migration/lastLogLines/0"),
              "postgres://app:***@db/app");
}

TEST_F(Processes, ARunWithoutANodeIsNamedAndEndsAtItsDeadline) {
    applyWith(
        "  jobs: [{name: report, schedule: \"@yearly\", command: [report], timeoutSeconds: 15,\n"
        "          overrides: {nodeSelector: {pool: mistyped}}}]\n");
    ASSERT_TRUE(becomesReady("shop"));
    ASSERT_TRUE(kubectl({"create", "job", "now", "--from=cronjob/shop-job-report"}).ok());
    EXPECT_TRUE(says("JobsSucceeded", "run now cannot start"));
    EXPECT_TRUE(says("JobsSucceeded", "did not finish within `jobs[].timeoutSeconds`"));
    EXPECT_TRUE(eventually(30s, "its pod is removed",
                           [&] { return list("pods", "scalableapp.dev/tier=jobs").empty(); }));
}

TEST_F(Processes, TheAdviceForAQuotaOnLimitsWorks) {
    apply(
        "apiVersion: v1\nkind: ResourceQuota\nmetadata: {name: team}\n"
        "spec: {hard: {limits.memory: 8Gi}}\n");
    ASSERT_TRUE(eventually(60s, "the quota is in force", [&] {
        return !field("resourcequota", "team", "/status/hard/limits.memory").empty();
    }));
    applyWith(migration("true") + worker("mail", "sleep 3600",
                                         "maxProcessingSeconds: 1, health: {minReadySeconds: 0}"));
    const std::string limits = R"({"resources":{"limits":{"memory":"128Mi"}}})";
    EXPECT_TRUE(says("Ready", "set what it names in `migration.resources`"));
    change(R"({"spec":{"migration":)" + limits + "}}");
    EXPECT_TRUE(says("WebReady", "set what it names in `web.resources`"));
    change(R"({"spec":{"web":)" + limits + "}}");
    EXPECT_TRUE(says("Ready", "set what it names in `workers[].resources`"));
    const Json add{{"op", "add"},
                   {"path", "/spec/workers/0/resources"},
                   {"value", {{"limits", {{"memory", "64Mi"}}}}}};
    ASSERT_TRUE(
        kubectl({"patch", "scalableapp", "shop", "--type=json", "-p", Json::array({add}).dump()})
            .ok());
    EXPECT_TRUE(becomesReady("shop"));
}

}  // namespace
