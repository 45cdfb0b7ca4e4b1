// A change that is slow, or meets trouble that is not its own, is not Stalled.
#include <gmock/gmock.h>

#include <chrono>

#include "api/pod.h"
#include "plan/objects.h"
#include "plan/simulation.h"

namespace progress_test {
namespace {

using namespace plan_test;
using namespace std::chrono_literals;
using base::Json;
using base::textAt;

api::ScalableApp shopWith(const std::string& image, const std::string& more = "{}") {
    auto spec = base::parseJson(more).value();
    spec["web"].update({{"image", image}, {"replicas", 2}});
    spec["progressDeadlineSeconds"] = 30;
    auto out = api::parseScalableApp({{"apiVersion", api::kApiVersion},
                                      {"kind", api::kKind},
                                      {"metadata", {{"name", "shop"}, {"namespace", "ns"}}},
                                      {"spec", spec}})
                   .value();
    out.uid = app().uid;
    out.generation = 1;
    return out;
}

constexpr const char* kMigrates = R"({"migration": {"command": ["up"], "timeoutSeconds": 3600}})";

class Progress : public testing::Test {
  protected:
    void begin(const std::string& more = "{}") {
        cluster_ = Simulation(shopWith("shop:1", more));
        cluster_.settle();
    }

    void release(const std::string& image, const std::string& more, const std::string& heldGroup) {
        cluster_.holdNewPods(heldGroup);
        cluster_.spec(shopWith(image, more));
        cluster_.settle();
    }

    // The reason of Stalled, after a plan of what is seen now; empty: it is absent.
    std::string stalledAfter(std::chrono::seconds time) {
        cluster_.pass(time);
        status_ = plan::planApp(cluster_.app, cluster_.seen).status;
        cluster_.app.status.conditions = api::fromJson<api::StatusConditions>(status_).conditions;
        const auto* stalled = api::findCondition(cluster_.app.status.conditions, "Stalled");
        return stalled == nullptr ? "" : stalled->reason;
    }

    Json& newestWebPod() { return *cluster_.pods("web").back(); }
    const Json& lastRelease() const { return status_.at("web").at("releases").back(); }

    void setReady(Json& pod, bool isReady) const {
        pod["status"]["conditions"][0]["status"] = isReady ? "True" : "False";
        pod["status"]["conditions"][0]["lastTransitionTime"] = base::formatTime(cluster_.seen.now);
    }

    static void crash(Json& pod) {
        pod["status"]["containerStatuses"][0].update(base::parseJson(R"({"restartCount": 3,
            "state": {"waiting": {"reason": "CrashLoopBackOff"}},
            "lastState": {"terminated": {"exitCode": 3}}})")
                                                         .value());
    }

    Simulation cluster_{shopWith("shop:1")};
    Json status_;
};

TEST_F(Progress, EachPodOfARolloutGetsTheWholeDeadline) {
    begin();
    release("shop:2", "{}", "web");
    EXPECT_EQ(stalledAfter(20s), "");
    setReady(*cluster_.pods("web").at(2), true);
    newestWebPod()["metadata"]["creationTimestamp"] = base::formatTime(cluster_.seen.now);
    EXPECT_EQ(stalledAfter(20s), "");
    EXPECT_EQ(stalledAfter(11s), "ProgressDeadlineExceeded");
}

TEST_F(Progress, APodGetsAStartupTimeThatIsLongerThanTheDeadline) {
    begin();
    release("shop:2", R"({"web": {"health": {"startupSeconds": 90}}})", "web");
    EXPECT_EQ(stalledAfter(85s), "");
    EXPECT_EQ(stalledAfter(6s), "ProgressDeadlineExceeded");
}

TEST_F(Progress, AWorkerDoesNotGetTheStartupTimeOfAnother) {
    const std::string slow = R"({"name": "slow", "health": {"port": 80, "startupSeconds": 1800}})";
    begin(R"({"workers": [)" + slow + "]}");
    release("shop:1", R"({"workers": [{"name": "mail"}, )" + slow + "]}", "workers");
    EXPECT_EQ(stalledAfter(31s), "ProgressDeadlineExceeded");
    EXPECT_FALSE(lastRelease().contains("servedAt")) << "its new worker has never run";
}

TEST_F(Progress, TheCauseSaysWhetherAnImageWasRefused) {
    begin();
    release("shop:2", "{}", "web");
    for (const auto& [message, permanent] : {std::pair{"not found", true}, {"timeout", false}}) {
        newestWebPod()["status"]["containerStatuses"][0]["state"] = {
            {"waiting", {{"reason", "ImagePullBackOff"}, {"message", message}}}};
        stalledAfter(1s);
        EXPECT_EQ(base::boolAt(status_, "/rootCause/permanent"), permanent);
    }
}

TEST_F(Progress, APodThatFlapsIsNoProgress) {
    begin();
    release("shop:2", "{}", "web");
    for (const bool isReady : {true, false, true}) {
        cluster_.pass(10s);
        setReady(newestWebPod(), isReady);
    }
    EXPECT_EQ(stalledAfter(1s), "ProgressDeadlineExceeded");
}

TEST_F(Progress, AMigrationHasItsOwnTimeoutAndTheRolloutAFreshDeadline) {
    begin(kMigrates);
    cluster_.holdNewPods("web");
    release("shop:2", kMigrates, "migration");
    EXPECT_EQ(stalledAfter(40min), "");
    EXPECT_EQ(stalledAfter(14s), "");
    EXPECT_EQ(textAt(lastRelease(), "/heldBy"), "Migration");
    cluster_.mendPods("migration");
    cluster_.settle();
    EXPECT_EQ(stalledAfter(20s), "");
    EXPECT_FALSE(lastRelease().contains("heldBy"));
    EXPECT_EQ(stalledAfter(11s), "ProgressDeadlineExceeded");
}

TEST_F(Progress, TheCrashOfTheReleaseBeforeDoesNotStallItsFix) {
    begin(kMigrates);
    release("shop:2", kMigrates, "web");
    release("shop:3", kMigrates, "migration");
    crash(newestWebPod());
    EXPECT_EQ(stalledAfter(60s), "");
    EXPECT_EQ(textAt(status_, "/rootCause/reason"), "CrashLoopBackOff");
    EXPECT_FALSE(lastRelease().contains("cause"));
}

TEST_F(Progress, ARolloutsOwnCrashIsItsCause) {
    begin();
    release("shop:2", "{}", "web");
    crash(newestWebPod());
    EXPECT_EQ(stalledAfter(31s), "ProgressDeadlineExceeded");
    EXPECT_EQ(textAt(lastRelease(), "/cause/reason"), "CrashLoopBackOff");
}

TEST_F(Progress, ACrashBeforeTheDatabasesFirstStartBlamesNoRelease) {
    cluster_ = Simulation(shopWith("shop:1", R"({"database": {"replicas": 0}})"));
    cluster_.holdNewPods("database");
    cluster_.holdNewPods("web");
    cluster_.settle();
    crash(newestWebPod());
    EXPECT_EQ(stalledAfter(10s), "");
    EXPECT_EQ(textAt(status_, "/rootCause/tier"), "database");
    cluster_.mendPods("database");
    cluster_.settle();
    crash(newestWebPod());
    stalledAfter(1s);
    EXPECT_EQ(textAt(status_, "/rootCause/reason"), "CrashLoopBackOff");
}

TEST_F(Progress, AQuotaStallsARolloutOnlyIfNoOutgoingPodFreesIt) {
    begin();
    release("shop:2", "{}", "web");
    (*cluster_.find("Deployment", "shop-web"))["status"]["conditions"].push_back(
        {{"type", "ReplicaFailure"},
         {"status", "True"},
         {"message", "exceeded quota: pods"},
         {"lastTransitionTime", base::formatTime(cluster_.seen.now)}});
    EXPECT_EQ(stalledAfter(2s), "QuotaExceeded");
    auto& outgoing = (*cluster_.pods("web").front())["metadata"];
    outgoing["deletionTimestamp"] = base::formatTime(cluster_.seen.now + 30s);
    EXPECT_EQ(stalledAfter(1s), "");
    outgoing.erase("deletionTimestamp");
    setReady(newestWebPod(), true);
    EXPECT_EQ(stalledAfter(1s), "QuotaExceeded") << "no old pod has ended";
    (*cluster_.find("Deployment", "shop-web"))["status"]["replicas"] = 3;
    EXPECT_EQ(stalledAfter(1s), "") << "the ReplicaSet has not tried again yet";
    EXPECT_EQ(stalledAfter(10min), "QuotaExceeded");
}

TEST_F(Progress, AVariableThatSomebodyAddsDoesNotHideARelease) {
    begin();
    cluster_.spec(shopWith("shop:2"));
    cluster_.settle();
    (*cluster_.find("Deployment", "shop-web"))["spec"]["template"]["spec"]["containers"][0]["env"]
        .push_back({{"name", "DEBUG"}, {"value", "1"}});
    stalledAfter(1s);
    EXPECT_EQ(textAt(lastRelease(), "/outcome"), "Released");
    EXPECT_EQ(textAt(lastRelease(), "/servedAt"), base::formatTime(cluster_.seen.now));
}

}  // namespace
}  // namespace progress_test
