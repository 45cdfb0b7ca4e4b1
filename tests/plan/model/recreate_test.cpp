// `web.rollout: Recreate`. The walks check in every step that no two releases run together.
#include <gmock/gmock.h>

#include <algorithm>
#include <random>
#include <set>

#include "api/pod.h"
#include "plan/common/annotations.h"
#include "plan/loadbalancer/haproxy/pods.h"
#include "plan/model/short_walks.h"
#include "plan/outage.h"

namespace model_test {
namespace {

using base::Json;
using base::textAt;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

constexpr const char* kRecreatingShop = R"({
    "web": {"image": "shop:1", "rollout": "Recreate"}, "loadBalancer": {"algorithm": "RoundRobin"},
    "database": {"replicas": 0, "backup": {}}, "migration": {"command": ["up"]},
    "workers": [{"name": "mail", "replicas": 1}, {"name": "keda", "scaling": {"mode": "External"}},
                {"name": "chat", "replicas": 1, "http": {"port": 3000, "path": "/chat"}}],
    "jobs": [{"name": "report", "schedule": "@daily", "command": ["r"]}]})";

class Recreate : public testing::Test {
  protected:
    Recreate() { cluster_.settle(); }

    std::string step() const { return textAt(cluster_.status(), "/recreate/step"); }

    bool reaches(const std::string& wanted) {
        std::mt19937 random(1);
        while (step() != wanted && cluster_.stepMost(random)) {
        }
        return step() == wanted;
    }

    std::set<std::string> runningImages() const {
        std::set<std::string> out;
        for (const auto& [name, pod] : cluster_.all("Pod")) {
            const auto tier = pod.tier();
            if ((tier == "web" || tier == "workers" || tier == "migration") &&
                (pod.state == PodState::Ready || pod.state == PodState::Unready)) {
                out.insert(textAt(api::mainContainer(pod.object), "/image"));
            }
        }
        return out;
    }

    std::string messageOf(const char* type) const {
        const auto* found = api::findCondition(cluster_.app().status.conditions, type);
        return found == nullptr ? "" : found->message;
    }

    bool balancersAreTold() const {
        return std::ranges::all_of(cluster_.all("Pod"), [](const auto& pod) {
            return pod.second.tier() != "loadBalancer" ||
                   plan::annotationOf(pod.second.object, plan::kPodsAnnotation)
                           .find("interrupted") != std::string::npos;
        });
    }

    bool jobIsSuspended() const {
        return base::boolAt(cluster_.find("CronJob", "shop-job-report")->object, "/spec/suspend") ==
               true;
    }

    ModelCluster cluster_{kRecreatingShop};
};

TEST_F(Recreate, PullsStopsMigratesAndStarts) {
    ASSERT_TRUE(cluster_.isReady()) << cluster_.status();
    std::vector<std::string> steps;
    cluster_.afterEachPlan = [&] {
        if (steps.empty() || steps.back() != step()) {
            steps.push_back(step());
        }
        EXPECT_LE(runningImages().size(), 1U);
        if (step() == "Migrating") {
            EXPECT_TRUE(jobIsSuspended() && balancersAreTold());
            EXPECT_FALSE(plan::isInService(cluster_.app().status));
        }
    };
    cluster_.edit(kSecondImage);
    cluster_.settle();
    EXPECT_THAT(steps, ElementsAre("Pulling", "FinishingJobs", "StoppingWorkers", "StoppingWeb",
                                   "Migrating", "Starting", ""));
    EXPECT_TRUE(cluster_.isReady()) << cluster_.status();
    EXPECT_THAT(runningImages(), ElementsAre("shop:2"));
    EXPECT_FALSE(jobIsSuspended() || balancersAreTold());
    EXPECT_NE(cluster_.find("Deployment", "shop-worker-keda"), nullptr);
}

TEST_F(Recreate, IsNotReadyWhileALoadBalancerSendsThePage) {
    cluster_.edit(kSecondImage);
    ASSERT_TRUE(reaches("Migrating"));
    cluster_.balancersSendPage = true;
    cluster_.settle();
    EXPECT_TRUE(cluster_.isTrue("WebReady"));
    EXPECT_FALSE(cluster_.isReady());
    EXPECT_THAT(messageOf("Ready"), HasSubstr("to end the maintenance page"));

    cluster_.balancersSendPage = false;
    cluster_.reconcileAfter(std::chrono::seconds(1));
    cluster_.settle();
    EXPECT_TRUE(cluster_.isReady()) << cluster_.status();
}

TEST_F(Recreate, StopsNothingForAnImageThatCannotBePulled) {
    cluster_.edit(R"({"web": {"image": "broken:1"}})");
    cluster_.settle();
    EXPECT_EQ(step(), "Pulling");
    EXPECT_EQ(textAt(cluster_.status(), "/web/releases/1/cause/reason"), "ImagePullBackOff");
    EXPECT_TRUE(cluster_.isTrue("WebReady") && cluster_.isTrue("WorkersReady"));
    EXPECT_FALSE(jobIsSuspended());
    EXPECT_TRUE(plan::isInService(cluster_.app().status));
}

TEST_F(Recreate, StopsNothingForAMigrationOrAJobThatIsRefused) {
    const Json broken{{"podTemplatePatch", R"({"spec": {"containers": 7}})"}};
    auto jobs = cluster_.app().rawSpec->at("jobs");
    jobs[0]["overrides"] = broken;
    for (auto edit : {Json{{"migration", {{"overrides", broken}}}},
                      Json{{"migration", {{"overrides", nullptr}}}, {"jobs", jobs}}}) {
        edit["web"]["image"] = "shop:2";
        cluster_.edit(base::dumpJson(edit));
        cluster_.settle();
        EXPECT_EQ(step(), "Pulling");
        EXPECT_TRUE(cluster_.isTrue("Stalled") && cluster_.isTrue("WebReady"))
            << messageOf("Ready");
    }
}

TEST_F(Recreate, KeepsTheDeploymentOfAnExternalWorkerUntilItsPodsHaveEnded) {
    std::set<bool> inForeground;
    cluster_.afterEachPlan = [&] {
        for (const auto& removal : cluster_.lastPlan().removals) {
            if (removal.name == "shop-worker-keda") {
                inForeground.insert(removal.afterItsPods);
            }
        }
    };
    cluster_.edit(kSecondImage);
    cluster_.settle();
    EXPECT_THAT(inForeground, ElementsAre(true));
}

TEST_F(Recreate, InterruptsNothingForOtherResourcesCountsOrAFurtherWorker) {
    cluster_.afterEachPlan = [&] { EXPECT_EQ(step(), ""); };
    cluster_.edit(R"({"web": {"replicas": 3, "health": {"path": "/up"},
                              "resources": {"requests": {"cpu": "1"}}}, "jobs": null})");
    cluster_.settle();
    auto workers = cluster_.app().rawSpec->at("workers");
    workers.push_back({{"name", "more"}, {"replicas", 1}});
    cluster_.edit(base::dumpJson({{"workers", workers}}));
    cluster_.settle();
    EXPECT_TRUE(cluster_.isReady()) << cluster_.status();
}

TEST_F(Recreate, AfterAFailedMigrationSaysWhatGoingBackNeedsAndPages) {
    cluster_.edit(R"({"web": {"image": "shop:2"}, "migration": {"args": ["--fail"]}})");
    cluster_.settle();
    EXPECT_THAT(runningImages(), IsEmpty());
    EXPECT_EQ(textAt(cluster_.status(), "/recreate/rollback"), "MayNeedRestore");
    EXPECT_THAT(messageOf("Stalled"),
                HasSubstr("restore shop -n ns --swap --time " +
                          textAt(cluster_.status(), "/recreate/stoppedAt", "missing")));
    EXPECT_TRUE(plan::tiersDown(cluster_.app().status).at("web"));

    cluster_.edit(R"({"web": {"image": "shop:1"}, "migration": {"args": null}})");
    cluster_.settle();
    EXPECT_TRUE(cluster_.isReady()) << cluster_.status();
    EXPECT_THAT(runningImages(), ElementsAre("shop:1"));
}

TEST_F(Recreate, SaysThatGoingBackIsSafeIfNoNewProgramHasRun) {
    cluster_.edit(R"({"migration": null})");
    cluster_.settle();
    cluster_.edit(R"({"env": [{"name": "KEY", "valueFrom":
        {"secretKeyRef": {"name": "shop-missing", "key": "a"}}}]})");
    cluster_.settle();
    EXPECT_EQ(textAt(cluster_.status(), "/recreate/rollback"), "Safe");
    EXPECT_THAT(messageOf("Ready"), HasSubstr("going back is safe"));
}

TEST_F(Recreate, AReturnWithoutTheFieldWaitsForTheMigrationAndSurvivesALostStatus) {
    cluster_.edit(R"({"web": {"rollout": null}})");
    cluster_.settle();
    cluster_.holdNewPods("migration");
    cluster_.edit(R"({"web": {"image": "shop:2", "rollout": "Recreate"}})");
    cluster_.settle();
    ASSERT_THAT(runningImages(), ElementsAre("shop:2"));
    cluster_.loseStatus();
    cluster_.edit(R"({"web": {"image": "shop:1", "rollout": null}})");
    cluster_.afterPodsChange = [&] { EXPECT_LE(runningImages().size(), 1U); };
    cluster_.settle();
    EXPECT_THAT(runningImages(), ElementsAre("shop:2"));
    cluster_.mendPods("migration");
    cluster_.settle();
    EXPECT_TRUE(cluster_.isReady()) << cluster_.status();
    EXPECT_THAT(runningImages(), ElementsAre("shop:1"));
}

TEST_F(Recreate, WaitsForAPodOfALostNodeAndForARunningJob) {
    cluster_.edit(kSecondImage);
    ASSERT_TRUE(reaches("StoppingWeb"));
    const auto& pods = cluster_.all("Pod");
    Json old = std::ranges::find_if(pods, [](const auto& pod) {
                   return pod.second.tier() == "web";
               })->second.object;
    cluster_.holdNewPods("migration");
    ASSERT_TRUE(reaches("Migrating"));
    for (const std::string tier : {"web", "workers", "jobs"}) {
        auto observed = cluster_.observe();
        std::erase_if(observed.children,
                      [](const Json& one) { return base::viewAt(one, "/kind") == "Job"; });
        old["metadata"]["labels"]["scalableapp.dev/tier"] = tier;
        old["metadata"]["deletionTimestamp"] =
            base::formatTime(observed.now - std::chrono::hours(1));
        observed.children.push_back(old);
        const auto planned = plan::planApp(cluster_.app(), observed);
        EXPECT_EQ(textAt(planned.status, "/rootCause/reason"), "OldPodRemains") << tier;
        EXPECT_TRUE(std::ranges::none_of(planned.intents, [](const plan::Intent& one) {
            return base::viewAt(one.object, "/kind") == "Job";
        }));
    }
}

TEST_F(Recreate, StartsAsManyWebPodsAsTheAutoscalerHad) {
    cluster_.loadNeedsEveryPod = true;
    cluster_.edit(R"({"web": {"replicas": 5}})");
    cluster_.settle();
    cluster_.edit(R"({"web": {"replicas": null, "autoscaling": {"maxReplicas": 9}}})");
    cluster_.settle();
    cluster_.edit(kSecondImage);
    cluster_.settle();
    EXPECT_EQ(base::intAt(cluster_.status(), "/web/ready"), 5);
}

TEST(RecreateWalks, NoTwoReleasesOverlapWhereverTheOperatorCrashesOrTheUserGoesBack) {
    for (const int rounds : {4, 9, 14, 19, 24, 30, 36}) {
        const auto mishap = rounds % 2 == 0 ? Mishap::OperatorCrashes : Mishap::StatusIsLost;
        expectEveryPromiseKept(
            {stepOf(R"({"web": {"rollout": "Recreate"}, "migration": {"command": ["up"]},
                        "workers": [{"name": "a", "replicas": 1}], "zones": [{"name": "a"}]})"),
             stepOf(R"({"web": {"image": "shop:2"}, "zones": [{"name": "b"}],
                        "workers": [{"name": "b", "replicas": 1}]})",
                    rounds, mishap),
             stepOf(R"({"web": {"image": "shop:1"}})", kUntilRest, mishap)},
            1);
    }
}

TEST(RecreateWalks, WithoutWebPodsReadyWaitsForTheLastStep) {
    for (const int rounds : {4, 6, 8}) {
        expectEveryPromiseKept(
            {stepOf(
                 R"({"web": {"rollout": "Recreate"}, "cdn": {"paths": [{"match": "/a", "ttlSeconds": 1}]}})"),
             stepOf(R"({"web": {"image": "shop:2", "rollout": null, "replicas": 0}})", rounds),
             stepOf(R"({"web": {"image": "shop:1", "canary": {}}})")});
    }
}

TEST(RecreateWalks, SlowPodsStallNoStep) {
    expectEveryPromiseKept(
        {stepOf(
             R"({"loadBalancer": {"algorithm": "RoundRobin"}, "migration": {"command": ["up"]}})"),
         stepOf(R"({"web": {"image": "shop:2", "rollout": "Recreate"}})", kUntilRest,
                Mishap::PodsStartSlowly)},
        1);
}

TEST(ScaledToZero, WaitsForAPodThatTerminates) {
    ModelCluster cluster(R"({"web": {"image": "shop:1"}})");
    cluster.settle();
    Json old = cluster.all("Pod").begin()->second.object;
    cluster.edit(R"({"web": {"replicas": 0}})");
    cluster.settle();
    ASSERT_TRUE(cluster.isReady());
    auto observed = cluster.observe();
    old["metadata"]["deletionTimestamp"] = base::formatTime(observed.now + std::chrono::minutes(1));
    observed.children.push_back(old);
    auto status = api::fromJson<api::AppStatus>(plan::planApp(cluster.app(), observed).status);
    EXPECT_EQ(status.rootCause->reason, "ScalingToZero");
    plan::recordStartingTiers(status, api::fromJson<api::AppStatus>({{"web", Json::object()}}));
    EXPECT_FALSE(plan::isInService(status)) << "it would page";
    observed.now += std::chrono::minutes(2);
    EXPECT_FALSE(plan::planApp(cluster.app(), observed).status.contains("rootCause"));
}

}  // namespace
}  // namespace model_test
