// What a release drops stays until it is rolled out.
#include <gmock/gmock.h>

#include "base/text.h"
#include "cli/release/settings_rollback.h"
#include "plan/common/annotations.h"
#include "plan/objects.h"
#include "plan/release/stored.h"
#include "plan/simulation.h"

namespace outgoing_test {
namespace {

using base::Json;
using testing::HasSubstr;
using testing::Not;
using namespace std::chrono_literals;

constexpr const char* kFirst = R"({"web":{"image":"shop:1"},
    "cache":{"purpose":"Session","highlyAvailable":false},"workers":[{"name":"mail"}]})";
constexpr const char* kDropsBoth =
    R"({"web":{"image":"shop:2"},"cache":null,"workers":[{"name":"mailer"}]})";

class DroppedParts : public testing::Test {
  protected:
    void install(const std::string& spec) {
        spec_ = Json::object();
        cluster_ = plan_test::Simulation(plan_test::app());
        cluster_.holdNewPods("migration");  // so a migration holds its release
        edit(spec);
    }

    void edit(const std::string& patch) {
        spec_.merge_patch(base::parseJson(patch).value());
        cluster_.spec(plan_test::app(base::dumpJson(spec_["web"]), base::dumpJson(spec_)));
        steps();
    }

    void steps() {
        for (int i = 0; i < 5; ++i) {
            cluster_.app.remember(cluster_.last.status);
            cluster_.step();
        }
    }

    void stall(const std::string& patch) {
        cluster_.holdNewPods("shop-web");
        edit(patch);
    }

    void finish() {
        cluster_.mendPods("shop-web");
        steps();
    }

    void addTerminatingPod(const std::string& deployment) {
        auto pod = (*cluster_.find("Deployment", deployment))["spec"]["template"];
        pod["kind"] = "Pod";
        pod["metadata"]["name"] = "old";
        pod["metadata"]["deletionTimestamp"] = base::formatTime(cluster_.seen.now + 30s);
        cluster_.seen.children.push_back(pod);
    }

    std::string podOf(const std::string& deployment) {
        const auto* found = cluster_.find("Deployment", deployment);
        return found == nullptr ? "" : base::dumpJson(found->at("spec").at("template"));
    }
    bool hasWorker(const std::string& name) { return !podOf("shop-worker-" + name).empty(); }
    bool hasRedis() { return cluster_.has("Service", "shop-sessions"); }

    std::string warnings() const { return base::arrayAt(cluster_.last.status, "/warnings").dump(); }

    void deleteByHand(const std::string& kind, const std::string& name) {
        std::erase_if(cluster_.seen.children, [&](const Json& child) {
            return child["kind"] == kind && child["metadata"]["name"] == name;
        });
        steps();
    }

    Json whole() const {
        return {{"metadata", {{"name", "shop"}, {"generation", 1}}},
                {"spec", spec_},
                {"status", cluster_.last.status}};
    }
    base::Result<cli::SettingsRollback> rollback() const {
        return cli::planRollback(whole(), plan::storedReleases(cluster_.seen), 0,
                                 plan::releaseStoreOf(cluster_.seen));
    }

    plan_test::Simulation cluster_{plan_test::app()};
    Json spec_;
};

TEST_F(DroppedParts, OutlastSeveralStalledReleasesAndGoAfterTheRollout) {
    install(kFirst);
    const auto worker = podOf("shop-worker-mail");
    stall(kDropsBoth);
    edit(R"({"web":{"image":"shop:3"}})");
    EXPECT_TRUE(hasRedis() && hasWorker("mailer"));
    EXPECT_NE(base::at(cluster_.last.status, "/cache"), nullptr) << "it is still managed";
    EXPECT_EQ(podOf("shop-worker-mail"), worker);
    const auto web = podOf("shop-web");
    EXPECT_THAT(web, Not(HasSubstr("SESSION_URL")));
    finish();
    EXPECT_FALSE(hasRedis() || hasWorker("mail"));
    EXPECT_EQ(podOf("shop-web"), web) << "no second rollout";
    EXPECT_EQ(plan::annotationOf(*plan::releaseStoreOf(cluster_.seen), plan::kOutgoingAnnotation),
              "");
    EXPECT_EQ(rollback().value().missingTiers, "`cache`");
}

TEST_F(DroppedParts, EveryKindStaysAndARollbackRestoresIt) {
    for (
        const char* patch :
        {R"({"database":null,"cache":null,"queue":null,"bucket":null,"workers":null})",
         R"({"cache":{"purpose":"Cache"},"queue":{"queues":[{"name":"a"}]}})",
         R"({"database":{"external":{"secretName":"d"}},"bucket":{"external":{"secretName":"b"}}})"}) {
        SCOPED_TRACE(patch);
        install(R"({"web":{"image":"shop:1"},"database":{},
            "cache":{"purpose":"CacheAndSession","highlyAvailable":false},
            "bucket":{},"queue":{"queues":[{"name":"a"},{"name":"b"}]},
            "workers":[{"name":"chat","http":{"port":80,"path":"/chat"}}]})");
        const auto first = spec_;
        const auto services = cluster_.names("Service");
        const auto policies = cluster_.names("NetworkPolicy");
        const auto balancer = podOf("shop-lb");
        spec_["web"]["image"] = "shop:2";
        stall(patch);
        EXPECT_EQ(cluster_.names("Service"), services);
        EXPECT_EQ(cluster_.names("NetworkPolicy"), policies);
        // An external database is itself a setting of the balancers.
        EXPECT_TRUE(cluster_.app.externalDatabase || podOf("shop-lb") == balancer) << "routes stay";
        const auto back = rollback();
        ASSERT_TRUE(back.ok()) << back.error().message;
        EXPECT_EQ(back->missingTiers, "");
        auto restored = whole().patch(back->patch);
        for (const char* tier : {"database", "cache", "queue", "bucket"}) {
            EXPECT_EQ(restored["spec"][tier], first.at(tier));
        }
        const auto web = podOf("shop-web");
        finish();
        EXPECT_LT(cluster_.names("Service").size(), services.size());
        EXPECT_EQ(podOf("shop-web"), web);
    }
}

TEST_F(DroppedParts, AreReportedWithTheCommandThatRemovesThemAtOnce) {
    const std::string everyKind = R"({"web":{"image":"shop:1"},"database":{},"bucket":{},
        "cache":{"purpose":"CacheAndSession","highlyAvailable":false},"queue":{"queues":[{"name":"a"}]},
        "workers":[{"name":"mail"}]})";
    for (const auto& [patch, kind, name] :
         {std::tuple<std::string, std::string, std::string>(R"("database":null)", "StatefulSet",
                                                            "shop-pg"),
          {R"("cache":{"purpose":"Cache"})", "StatefulSet", "shop-sessions"},
          {R"("cache":null)", "StatefulSet", "shop-redis"},
          {R"("queue":null)", "StatefulSet", "shop-rabbitmq"},
          {R"("bucket":null)", "StatefulSet", "shop-bucket"},
          {R"("workers":null)", "Deployment", "shop-worker-mail"}}) {
        SCOPED_TRACE(patch);
        install(everyKind);
        stall(R"({"web":{"image":"shop:2"},)" + patch + "}");
        EXPECT_THAT(
            warnings(),
            HasSubstr(
                "until Deployment shop-web has rolled out; to remove it now: kubectl delete " +
                base::lowerCase(kind) + " " + name + " -n ns"));
        deleteByHand(kind, name);
        EXPECT_FALSE(cluster_.has(kind, name));
        if (name == "shop-redis") {
            EXPECT_THAT(warnings(), HasSubstr("kubectl delete statefulset shop-sessions -n ns"));
            deleteByHand(kind, "shop-sessions");
        }
        EXPECT_THAT(warnings(), Not(HasSubstr("RemovalPending")));
    }
}

TEST_F(DroppedParts, AreReportedWhileTheirReleaseIsHeld) {
    install(kFirst);
    edit(R"({"web":{"image":"shop:2"},"cache":null,"migration":{"command":["migrate"]}})");
    EXPECT_THAT(warnings(), HasSubstr("keeps running while the release is held"));
    edit(R"({"web":{"image":"shop:1"},"migration":null})");
    EXPECT_FALSE(hasRedis());
}

TEST_F(DroppedParts, ATierThatNeverGotAVolumeGoesAtOnce) {
    for (const std::string phase : {"Pending", "Bound"}) {
        install(kFirst);
        (*cluster_.find("PersistentVolumeClaim", "data-shop-sessions-0"))["status"]["phase"] =
            phase;
        cluster_.breakPods("shop-sessions");
        steps();
        stall(R"({"cache":null})");
        EXPECT_EQ(hasRedis(), phase == "Bound");
    }
}

TEST_F(DroppedParts, StayWhileTheNextReleaseIsHeld) {
    install(kFirst);
    stall(kDropsBoth);
    edit(R"({"web":{"image":"shop:3"},"migration":{"command":["migrate"]}})");
    EXPECT_TRUE(hasRedis() && hasWorker("mail"));
    EXPECT_THAT(podOf("shop-web"), HasSubstr("shop:2"));
}

TEST_F(DroppedParts, WaitForANewWorkerAndForDrainingWebPods) {
    install(kFirst);
    cluster_.breakPods("shop-worker-mailer");
    edit(kDropsBoth);
    EXPECT_TRUE(hasWorker("mail"));
    cluster_.mendPods("shop-worker-mailer");
    addTerminatingPod("shop-web");
    steps();
    EXPECT_TRUE(hasRedis());
    cluster_.pass(30s);
    steps();
    EXPECT_FALSE(hasRedis() || hasWorker("mail"));
}

TEST_F(DroppedParts, AWorkerGoesAtOnceIfNothingRollsOutOrInMaintenance) {
    install(kFirst);
    cluster_.breakPods("shop-web");
    steps();
    edit(R"({"workers":null})");
    EXPECT_FALSE(hasWorker("mail"));
    install(kFirst);
    stall(kDropsBoth);
    edit(R"({"maintenance":{"enabled":true}})");
    EXPECT_TRUE(hasRedis() && !hasWorker("mail"));
}

TEST_F(DroppedParts, ASingletonEndsBeforeAWorkerWithANewNameStarts) {
    install(R"({"web":{"image":"shop:1"},"workers":[{"name":"clock","singleton":true}]})");
    stall(R"({"web":{"image":"shop:2"},"workers":null})");
    ASSERT_TRUE(hasWorker("clock"));
    addTerminatingPod("shop-worker-clock");
    edit(R"({"workers":[{"name":"beat","singleton":true}]})");
    EXPECT_FALSE(hasWorker("clock") || hasWorker("beat"));
    cluster_.pass(60s);
    finish();
    EXPECT_EQ(base::textAt(cluster_.last.status, "/rootCause/reason"), "OldPodRemains");
    EXPECT_EQ(base::textAt(cluster_.last.status, "/web/releases/2/outcome"), "RollingOut");
    (*cluster_.find("Pod", "old"))["status"]["phase"] = "Succeeded";
    steps();
    EXPECT_TRUE(hasWorker("beat"));
}

}  // namespace
}  // namespace outgoing_test
