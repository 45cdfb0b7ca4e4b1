// `restart --pending`, against a cluster that answers what the test says.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "cli/stub_cluster.h"

namespace {

using base::Json;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

class PendingFleet : public testing::Test {
  protected:
    static constexpr const char* kGroup = "/apis/scalableapp.dev/v1alpha1";

    static Json appIn(const std::string& space, const std::vector<std::string>& conditions) {
        Json out{{"apiVersion", "scalableapp.dev/v1alpha1"},
                 {"kind", "ScalableApp"},
                 {"metadata", {{"name", "shop"}, {"namespace", space}, {"resourceVersion", "1"}}}};
        for (const auto& type : conditions) {
            out["status"]["conditions"].push_back({{"type", type}, {"status", "True"}});
        }
        return out;
    }

    static cli_test::StubAnswer listOf(const std::vector<Json>& items) {
        return {200, {{"metadata", {{"resourceVersion", "1"}}}, {"items", items}}};
    }

    static Json workloadIn(const std::string& space, const char* tier, bool pending, int updated) {
        Json out{{"apiVersion", "apps/v1"},
                 {"kind", "StatefulSet"},
                 {"metadata", {{"name", tier}, {"namespace", space}, {"resourceVersion", "1"}}},
                 {"spec", {{"replicas", 2}}},
                 {"status", {{"replicas", 2}, {"readyReplicas", 2}, {"updatedReplicas", updated}}}};
        out["metadata"]["labels"]["scalableapp.dev/tier"] = tier;
        if (pending) {
            out["metadata"]["annotations"]["scalableapp.dev/restart-pending"] = "true";
        }
        return out;
    }

    // A workload is pending for `lists` lists, and then has `updated` new pods.
    void serve(const std::string& space, const char* plural, const char* tier, size_t lists,
               int updated) {
        const auto path = "/apis/apps/v1/namespaces/" + space + "/" + plural;
        std::vector answers(lists, listOf({workloadIn(space, tier, true, 2)}));
        answers.push_back(listOf({workloadIn(space, tier, false, updated)}));
        cluster_.answer(path, answers);
        cluster_.answer(path + "/" + tier, {{200, workloadIn(space, tier, true, 2)}});
    }

    void serveApp(const std::string& space, const std::vector<Json>& states) {
        std::vector<cli_test::StubAnswer> answers;
        answers.reserve(states.size());
        for (const auto& state : states) {
            answers.push_back({200, state});
        }
        cluster_.answer(kGroup + ("/namespaces/" + space) + "/scalableapps/shop", answers);
    }

    PendingFleet() {
        const std::vector<std::string> pending{"Ready", "RestartPending"};
        cluster_.answer(
            std::string(kGroup) + "/scalableapps",
            {listOf({appIn("red", pending), appIn("current", {"Ready"}), appIn("blue", pending)})});
        for (const char* space : {"blue", "red"}) {
            serveApp(space, {appIn(space, pending)});
            serve(space, "statefulsets", "database", 2, 2);
        }
    }

    // Blue has nothing pending any more, and has not been Ready since `since`.
    Json blueAfterARequest(const char* since) {
        auto blue = appIn("blue", {});
        blue["status"]["conditions"].push_back(
            {{"type", "Ready"}, {"status", "False"}, {"lastTransitionTime", since}});
        cluster_.answer(std::string(kGroup) + "/scalableapps",
                        {listOf({appIn("red", {"Ready", "RestartPending"}), blue})});
        auto members = workloadIn("blue", "database", false, 2);
        members["metadata"]["annotations"]["scalableapp.dev/restart-requested"] =
            "2026-01-31T12:00:00Z";
        cluster_.answer("/apis/apps/v1/namespaces/blue/statefulsets", {listOf({members})});
        serveApp("blue", {blue});
        return blue;
    }

    std::vector<std::string> patched() const {
        std::vector<std::string> out;
        for (const auto& request : cluster_.requests()) {
            if (request.method != "GET") {
                const auto path = request.target.substr(0, request.target.find('?'));
                out.push_back(path.substr(std::string("/apis/apps/v1/namespaces/").size()));
            }
        }
        return out;
    }

    cli_test::StubCluster cluster_;
};

TEST_F(PendingFleet, RestartsOneAfterTheOtherAndTheDatabaseBeforeItsPooler) {
    serve("blue", "deployments", "pooler", 4, 2);
    const auto result = cluster_.run({"restart", "--pending", "-A"});
    EXPECT_EQ(result.exitCode, 0) << result.err;
    EXPECT_THAT(patched(), ElementsAre("blue/statefulsets/database", "blue/deployments/pooler",
                                       "red/statefulsets/database"));
    EXPECT_THAT(result.out, HasSubstr("[2/2] red/shop: Ready after the restart of database"));
    EXPECT_EQ(cluster_.run({"restart", "--pending", "-A"}).exitCode, 0);
    EXPECT_EQ(patched().size(), 3U) << "a second run restarts nothing";
}

TEST_F(PendingFleet, RestartsAPoolerThatBecomesPendingWithItsDatabase) {
    const std::string path = "/apis/apps/v1/namespaces/blue/deployments";
    const auto current = listOf({workloadIn("blue", "pooler", false, 2)});
    const auto pending = listOf({workloadIn("blue", "pooler", true, 2)});
    cluster_.answer(path, {current, pending, pending, pending, current});
    cluster_.answer(path + "/pooler", {{200, workloadIn("blue", "pooler", true, 2)}});
    const auto result = cluster_.run({"restart", "--pending", "-A"});
    EXPECT_EQ(result.exitCode, 0) << result.err;
    EXPECT_THAT(patched(), ElementsAre("blue/statefulsets/database", "blue/deployments/pooler",
                                       "red/statefulsets/database"));
    EXPECT_THAT(result.out, HasSubstr("blue/shop: Ready after the restart of database, pooler"));
}

TEST_F(PendingFleet, StopsAgainAtTheApplicationThatItsRestartHasLeftNotReady) {
    blueAfterARequest("2026-01-31T12:00:01Z");
    EXPECT_THAT(cluster_.run({"restart", "--pending", "-A", "--dry-run"}).out,
                HasSubstr("[1/2] blue/shop: would finish the restart of database"));
    const auto result = cluster_.run({"restart", "--pending", "-A", "--timeout", "1"});
    EXPECT_EQ(result.exitCode, 1);
    EXPECT_THAT(result.err, HasSubstr("stopped at blue/shop, and left 1 more"));
    EXPECT_THAT(patched(), IsEmpty());
}

TEST_F(PendingFleet, GoesOnWhenAnEarlierRestartHasFinished) {
    const auto blue = blueAfterARequest("2026-01-31T12:00:01Z");
    serveApp("blue", {blue, appIn("blue", {"Ready"})});
    const auto result = cluster_.run({"restart", "--pending", "-A"});
    EXPECT_EQ(result.exitCode, 0) << result.err;
    EXPECT_THAT(result.out, HasSubstr("blue/shop: waiting for the earlier restart of database"));
    EXPECT_THAT(patched(), ElementsAre("red/statefulsets/database"));
}

TEST_F(PendingFleet, BlamesNoRestartForAMuchLaterFailure) {
    blueAfterARequest("2026-02-01T12:00:00Z");
    EXPECT_EQ(cluster_.run({"restart", "--pending", "-A"}).exitCode, 0);
    EXPECT_THAT(patched(), ElementsAre("red/statefulsets/database"));
}

TEST_F(PendingFleet, TrustsNoReadyWhilePodsAreOldAndStopsThere) {
    serve("blue", "statefulsets", "database", 2, 1);
    const auto result = cluster_.run({"restart", "--pending", "-A", "--timeout", "1"});
    EXPECT_EQ(result.exitCode, 1);
    EXPECT_THAT(patched(), ElementsAre("blue/statefulsets/database"));
    EXPECT_THAT(result.err, HasSubstr("stopped at blue/shop, and left 1 more"));
}

TEST_F(PendingFleet, StopsAtOnceWhenAnApplicationStalls) {
    serveApp("blue", {appIn("blue", {"Ready"}), appIn("blue", {"Stalled"})});
    EXPECT_EQ(cluster_.run({"restart", "--pending", "-A"}).exitCode, 1);
    EXPECT_THAT(patched(), ElementsAre("blue/statefulsets/database"));
}

TEST_F(PendingFleet, LeavesAnApplicationThatIsNotReadyAndSaysSo) {
    serveApp("blue", {appIn("blue", {"RestartPending"})});
    const auto result = cluster_.run({"restart", "--pending", "-A"});
    EXPECT_EQ(result.exitCode, 1);
    EXPECT_THAT(result.out, HasSubstr("blue/shop: skipped, because it is not Ready"));
    EXPECT_THAT(patched(), ElementsAre("red/statefulsets/database"));
}

TEST_F(PendingFleet, ChangesNothingInADryRunAnotherNamespaceOrWithWrongFlags) {
    const auto result = cluster_.run({"restart", "--pending", "-A", "--dry-run", "-o", "json"});
    EXPECT_EQ(base::textAt(Json::parse(result.out), "/applications/1/tiers/0"), "database");
    EXPECT_THAT(cluster_.run({"restart", "--pending"}).out,
                HasSubstr("no restart is pending in the namespace ns"));
    EXPECT_EQ(cluster_.run({"restart", "shpo", "--pending", "-A"}).exitCode, 1);
    for (const auto& words :
         std::vector<std::vector<std::string>>{{"restart"},
                                               {"restart", "shop", "--dry-run"},
                                               {"restart", "--pending", "--tier=web"}}) {
        EXPECT_EQ(cluster_.run(words).exitCode, 2) << words.back();
    }
    EXPECT_THAT(patched(), IsEmpty());
}

}  // namespace
