// A release that passes its health check and fails its visitors, the way back, and maintenance.
#include <gmock/gmock.h>

#include "e2e/support/inside.h"

namespace bad_release_test {
namespace {

using namespace e2e;
using base::Json;
using testing::AllOf;
using testing::ContainsRegex;
using testing::HasSubstr;

class BadRelease : public InsideTest {};

TEST_F(BadRelease, IsReportedAndRolledBackExactly) {
    const std::string balancer = "  loadBalancer: {algorithm: RoundRobin}\n";
    apply(appYaml("shop", "replicas: 1, drainSeconds: 1") + balancer);
    ASSERT_TRUE(becomesReady("shop"));
    const auto good = get("scalableapp", "shop").value()["spec"];
    apply(appYaml("shop", withTroubleAllowed("replicas: 1, drainSeconds: 1")) + balancer);
    ASSERT_TRUE(isSeen());
    ASSERT_TRUE(becomesReady("shop"));
    troubleAll("errors=100");
    const auto entry = service("shop");
    ASSERT_TRUE(eventually(120s, "the errors are reported", [&] {
        ask(entry);
        return conditionIs("shop", "HighErrorRate", "True");
    }));
    EXPECT_TRUE(conditionIs("shop", "Ready", "True"));
    EXPECT_THAT(plugin({"status", "shop"}).out,
                AllOf(HasSubstr("; release 2 ("), HasSubstr("release rollback shop")));

    const auto back = plugin({"release", "rollback", "shop"}, std::chrono::seconds(180));
    ASSERT_TRUE(back.ok()) << back.err;
    EXPECT_EQ(get("scalableapp", "shop").value()["spec"], good) << back.out;
    EXPECT_TRUE(eventually(90s, "the errors have ended", [&] {
        return ask(entry).status == 200 && !conditionIs("shop", "HighErrorRate", "True");
    }));
    ASSERT_TRUE(becomesReady("shop"));
    EXPECT_THAT(plugin({"release", "list", "shop"}).out,
                ContainsRegex("Released.*\n.*RolledBack.*\n.*Released.*as in release 1"));
}

class MaintenanceMode : public InsideTest {};

TEST_F(MaintenanceMode, StopsVisitorsWorkersAndJobsAndLetsAMigrationRun) {
    apply(appYaml("shop", "replicas: 1, drainSeconds: 1") + R"(  runAsUser: 1000
  workers:
    - {name: slow, image: "tools:1", health: {minReadySeconds: 0},
       command: [sh, -c, 'trap "sleep 3; exit" TERM; while sleep 1; do :; done']}
  jobs: [{name: report, schedule: "@yearly", command: [report]}]
)");
    ASSERT_TRUE(becomesReady("shop"));
    // The largest page, of characters that mean something to HAProxy and to a shell.
    std::string page = "<p>%[src] \"$HOME\" \\ ü\n";
    page.resize(32768, 'x');
    change(base::dumpJson({{"spec", {{"maintenance", {{"page", page}}}}}}));
    const auto on = plugin({"maintenance", "on", "shop"}, 120s);
    ASSERT_TRUE(on.ok()) << on.out << on.err;
    // The kubelet removes a pod's object a moment after its containers have ended.
    for (const auto& pod : list("pods", "scalableapp.dev/tier=workers")) {
        EXPECT_THAT(base::textAt(pod, "/status/phase"), testing::AnyOf("Succeeded", "Failed"));
    }
    EXPECT_EQ(get("cronjob", "shop-job-report").value()["spec"]["suspend"], true);
    const auto entry = service("shop");
    ASSERT_TRUE(eventually(10s, "the node follows", [&] { return ask(entry).status == 503; }));
    EXPECT_EQ(ask(entry).header("retry-after"), "300");
    EXPECT_EQ(ask(entry).body, page);

    becomes(R"({"spec":{"migration":{"command":["true"],"overrides":{"podTemplatePatch":
        {"spec":{"containers":[{"name":"task","image":"tools:1"}]}}}}}})");
    EXPECT_TRUE(conditionIs("shop", "Migrated", "True"));
    EXPECT_TRUE(conditionIs("shop", "InMaintenance", "True"));

    const auto off = plugin({"maintenance", "off", "shop"}, 120s);
    ASSERT_TRUE(off.ok()) << off.out << off.err;
    EXPECT_TRUE(eventually(10s, "visitors are served", [&] { return ask(entry).status == 200; }));
    ASSERT_TRUE(becomesReady("shop"));
    EXPECT_EQ(readyPods("shop", "workers").size(), 1U);
    EXPECT_EQ(get("cronjob", "shop-job-report").value()["spec"]["suspend"], false);
}

}  // namespace
}  // namespace bad_release_test
