// `spec.maintenance`: the page of a real HAProxy, and what the planner stops and reports.
#include "plan/common/maintenance.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>
#include <thread>

#include "plan/balancing.h"
#include "plan/common/proxy_usage.h"
#include "plan/loadbalancer/haproxy/maintenance.h"
#include "plan/objects.h"

namespace maintenance_test {
namespace {

using base::Json;
using plan_test::Balancing;
using testing::HasSubstr;
using testing::IsEmpty;

TEST_F(Balancing, InMaintenanceVisitorsGetThePageAndHealthChecksPass) {
    auto closed = model();
    closed.maintenanceRetryAfter = 120;
    closed.healthPath = "/up?full=1";
    closed.resilience.staticResponse.emplace().statusCode = 200;
    const plan_test::Balancer balancer(closed, {{"web", pods(1)}});
    for (const char* method : {"GET", "POST"}) {
        const auto answer = balancer.get("/orders", method);
        EXPECT_EQ(answer.status, 503);
        EXPECT_EQ(answer.header("retry-after"), "120");
        EXPECT_EQ(answer.header("cache-control"), "no-store");
        EXPECT_EQ(answer.body, plan::maintenancePage({}));
    }
    EXPECT_EQ(balancer.get("/up?full=1").status, 200);
    for (const auto& request : pod(0).requests()) {
        EXPECT_NE(request.target, "/orders");
    }
}

TEST_F(Balancing, InMaintenanceABalancerNeedsNoWebPodAndTheFrontPageIsNoHealthCheck) {
    auto closed = model();
    closed.maintenanceRetryAfter = 1;
    closed.healthPath = "/";
    const plan_test::Balancer balancer(closed, plan_test::PodsByPool{});
    EXPECT_EQ(balancer.admin("/readyz").status, 200);
    EXPECT_EQ(balancer.get("/").status, 503);
}

TEST_F(Balancing, WithRecreateThePageIsSentOnlyDuringAnInterruption) {
    auto recreating = model();
    recreating.interruptionRetryAfter = 120;
    const plan_test::Balancer balancer(recreating, {{"web", pods(1)}});
    EXPECT_EQ(balancer.get("/").status, 200);
    balancer.tell("interrupted stopped\n");
    ASSERT_TRUE(plan_test::soon([&] { return balancer.get("/").status == 503; }));
    EXPECT_EQ(balancer.get("/", "POST").header("retry-after"), "120");
    EXPECT_EQ(balancer.get("/").body, plan::maintenancePage({}));
    EXPECT_EQ(balancer.get("/healthz").status, 200);
    EXPECT_TRUE(plan::proxyUsageIn(balancer.admin("/usage").body).value().interrupted);
    // Without the operator's last word, a pod that passes its checks ends it.
    balancer.tell("interrupted starting\n");
    EXPECT_TRUE(plan_test::soon([&] { return balancer.get("/").status == 200; }));
    EXPECT_FALSE(plan::proxyUsageIn(balancer.admin("/usage").body).value().interrupted);
    EXPECT_THAT(balancer.log(), testing::Not(HasSubstr("ALERT")));
}

TEST_F(Balancing, ThePageOfAnInterruptionStaysUntilAPodHasPassedACheck) {
    auto recreating = model();
    recreating.interruptionRetryAfter = 120;
    const plan_test::Balancer balancer(recreating, plan_test::PodsByPool{});
    const auto sendsPage = [&] { return balancer.get("/").header("retry-after") == "120"; };
    balancer.tell("interrupted starting\n");
    ASSERT_TRUE(plan_test::soon(sendsPage));
    balancer.tell("");
    std::this_thread::sleep_for(std::chrono::seconds(1));
    EXPECT_TRUE(sendsPage());
}

TEST_F(Balancing, ABalancerThatStartsInAnInterruptionBecomesReady) {
    auto recreating = model();
    recreating.interruptionRetryAfter = 1;
    const plan_test::Balancer balancer(recreating, plan_test::PodsByPool{});
    EXPECT_EQ(balancer.admin("/readyz").status, 503);
    balancer.tell("interrupted starting\n");
    EXPECT_TRUE(plan_test::soon([&] { return balancer.admin("/readyz").status == 200; }));
}

class Maintenance : public testing::Test {
  protected:
    static api::ScalableApp shop(bool enabled) {
        auto out = plan_test::app(R"({"image":"shop:1"})", R"({
            "maintenance":{"page":"<p>%[src] \"soon\""},
            "workers":[{"name":"mail","command":["m"],"replicas":2},
                       {"name":"keda","command":["k"],"scaling":{"mode":"External"}}],
            "jobs":[{"name":"report","schedule":"@daily","command":["r"]}]})");
        out.maintenance.enabled = enabled;
        return out;
    }

    Json& addPod(const std::string& tier, const std::string& role) {
        auto pod = plan_test::edgePod(tier + "-" + role);
        pod["metadata"]["labels"] = {{"scalableapp.dev/tier", tier},
                                     {"scalableapp.dev/role", role}};
        return seen_.children.emplace_back(pod);
    }

    std::map<std::string, int64_t> scales(bool enabled) const {
        std::map<std::string, int64_t> out;
        for (const auto& scale : plan::planApp(shop(enabled), seen_).scales) {
            out[scale.name] = scale.replicas;
        }
        return out;
    }

    // Returns whether the CronJob is suspended after the plan's patches.
    bool suspendedAfter(const api::ScalableApp& app) {
        auto& cronJob = *plan_test::find(seen_, "CronJob");
        for (const auto& patch : plan::planApp(app, seen_).patches) {
            cronJob = patch.kind == "CronJob" ? cronJob.patch(patch.operations) : cronJob;
        }
        return base::boolAt(cronJob, "/spec/suspend") == true;
    }

    plan::Observed seen_ = plan_test::seenAfter(shop(false));
};

TEST_F(Maintenance, AddsTheLoadBalancerWithTheUsersPageAsAFile) {
    EXPECT_FALSE(scales(false).contains("shop-lb"));
    auto seen = plan_test::seenAfter(shop(true));
    const auto& pod = plan_test::find(seen, "Deployment", "shop-lb")->at("spec").at("template");
    EXPECT_EQ(pod["metadata"]["annotations"][plan::kMaintenancePageAnnotation],
              "<p>%[src] \"soon\"");
    EXPECT_THAT(base::dumpJson(pod["spec"]["volumes"]), HasSubstr("\"maintenance.html\""));
}

TEST_F(Maintenance, StopsWorkersAndLeavesWebPodsAndExternalAutoscalers) {
    EXPECT_EQ(scales(true), (std::map<std::string, int64_t>{
                                {"shop-lb", 2}, {"shop-web", 2}, {"shop-worker-mail", 0}}));
    EXPECT_EQ(scales(false)["shop-worker-mail"], 2);
    EXPECT_THAT(base::dumpJson(plan::planApp(shop(true), seen_).status["warnings"]),
                HasSubstr("the worker keda"));
}

TEST_F(Maintenance, SuspendsJobsAlsoWhileAMigrationHoldsTheRelease) {
    auto held = shop(true);
    held.migration = api::Migration{.command = {"migrate"}};
    EXPECT_TRUE(suspendedAfter(held));
    held.maintenance.enabled = false;
    EXPECT_FALSE(suspendedAfter(held));
}

TEST_F(Maintenance, HoldsTheAutoscalersMinimumUntilThePageHasGone) {
    auto app =
        plan_test::app(R"({"image":"shop:1","autoscaling":{"minReplicas":2,"maxReplicas":9}})");
    seen_ = plan_test::seenAfter(app);
    (*plan_test::find(seen_, "Deployment", "shop-web"))["spec"]["replicas"] = 6;
    const auto minimum = [&](bool enabled) {
        app.maintenance.enabled = enabled;
        return base::intAt(plan_test::object(plan::planApp(app, seen_), "HorizontalPodAutoscaler"),
                           "/spec/minReplicas");
    };
    EXPECT_EQ(minimum(true), 6);
    EXPECT_EQ(minimum(false), 2);
    auto& balancer = addPod("loadBalancer", "old");
    balancer["metadata"]["annotations"][plan::kMaintenancePageAnnotation] = "x";
    balancer["status"]["phase"] = "Running";
    EXPECT_EQ(minimum(false), 6);
}

TEST_F(Maintenance, AJobThatAPersonSuspendedStaysSuspended) {
    (*plan_test::find(seen_, "CronJob"))["spec"]["suspend"] = true;
    EXPECT_TRUE(suspendedAfter(shop(true)));
    EXPECT_TRUE(suspendedAfter(shop(false)));
}

TEST_F(Maintenance, IsInForceOnlyWhenNothingWorksAnyMoreAndMigrationsWaitForThat) {
    auto app = shop(true);
    app.migration = api::Migration{.command = {"migrate"}};
    const auto told = [&] {
        const auto* condition = plan_test::condition(plan::planApp(app, seen_), "InMaintenance");
        return condition->status == api::kTrue ? "" : condition->message;
    };
    addPod("workers", "mail");
    addPod("workers", "keda");
    addPod("loadBalancer", "old");
    addPod("loadBalancer", "new")["metadata"]["annotations"][plan::kMaintenancePageAnnotation] =
        "x";
    (*plan_test::find(seen_, "Service", "shop"))["spec"]["selector"]["scalableapp.dev/tier"] =
        "loadBalancer";
    EXPECT_THAT(told(), HasSubstr("the load balancers to send the page, 1 worker pod to stop"));
    (*plan_test::find(seen_, "Pod", "loadBalancer-old"))["status"]["phase"] = "Succeeded";
    EXPECT_THAT(told(), HasSubstr("waiting for 1 worker pod to stop"));
    EXPECT_TRUE(plan_test::object(plan::planApp(app, seen_), "Job").is_null());
    (*plan_test::find(seen_, "Pod", "workers-mail"))["status"]["phase"] = "Succeeded";
    EXPECT_THAT(told(), IsEmpty());
    EXPECT_FALSE(plan_test::object(plan::planApp(app, seen_), "Job").is_null());
}

}  // namespace
}  // namespace maintenance_test
