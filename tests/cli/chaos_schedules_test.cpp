// What the plugin says of chaos schedules, and of the documents of a file that it does not use.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "cli/common/yaml.h"
#include "cli/page/state.h"
#include "cli/stub_cluster.h"

namespace chaos_schedules_test {
namespace {

using testing::AllOf;
using testing::HasSubstr;
using testing::Not;

constexpr const char* kGroup = "/apis/scalableapp.dev/v1alpha1/namespaces/ns/";
constexpr const char* kShop = R"(apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop, namespace: ns, uid: u, resourceVersion: "1"}
spec: {web: {image: "shop:1", replicas: 3}}
)";

base::Json objectOf(const std::string& yaml) {
    return cli::parseYaml(yaml).value().front().value;
}

std::string experimentNamed(const std::string& name) {
    return "---\n{apiVersion: scalableapp.dev/v1alpha1, kind: ChaosExperiment, metadata: {name: " +
           name + ", namespace: ns, uid: u, resourceVersion: '1'}, spec: {app: shop}}\n";
}

TEST(ChaosSchedules, StatusAndCheckWarnOfOneThatHasStoppedAndExitAsBefore) {
    cli_test::StubCluster cluster;
    cluster.answer(cli_test::kShopPath, {{200, objectOf(kShop)}});
    const auto checkBefore = cluster.run({"check", "shop"}).exitCode;
    const auto path = std::string(kGroup) + "chaosschedules";
    cluster.answer(path, {{200, objectOf(R"(
kind: ChaosScheduleList
apiVersion: scalableapp.dev/v1alpha1
metadata: {resourceVersion: "1"}
items:
  - metadata: {name: nightly, namespace: ns, uid: a, resourceVersion: "1"}
    spec: {experiment: {app: shop}}
    status:
      lastVerdict: Failed
      conditions: [{type: Scheduled, status: "False", reason: Stopped, message: run nightly-7 Failed}]
  - metadata: {name: of-the-blog, namespace: ns, uid: b, resourceVersion: "1"}
    spec: {experiment: {app: blog}}
)")}});
    for (const auto& [verb, code] : {std::pair("status", 0), std::pair("check", checkBefore)}) {
        const auto result = cluster.run({verb, "shop"});
        EXPECT_EQ(result.exitCode, code) << result.err;
        EXPECT_THAT(result.out, AllOf(HasSubstr("nightly: Failed, starts no runs (Stopped)"),
                                      HasSubstr("run nightly-7 Failed"), Not(HasSubstr("blog"))));
    }
    cluster.answer(path, {{403}});
    EXPECT_THAT(cluster.run({"status", "shop"}).out, HasSubstr("Chaos schedules\n  not checked"));
}

TEST(ChaosSchedules, TheLivePageListsThem) {
    cli::AppSnapshot status{objectOf(kShop), {}, {}};
    status.view.chaosSchedules.push_back({"nightly", "nightly: Failed", ""});
    EXPECT_EQ(base::textAt(cli::page::stateOf(status, {}, {}, {}), "/chaosSchedules/0"),
              "nightly: Failed");
}

constexpr const char* kWithNotes = R"(
kind: ChaosScheduleList
apiVersion: scalableapp.dev/v1alpha1
metadata: {resourceVersion: "1"}
items:
  - metadata: {name: nightly, namespace: ns, uid: a, resourceVersion: "1"}
    spec: {experiment: {app: shop}}
    status:
      verdict: Resilient
      lastVerdict: Resilient
      findings: [{reason: CPULimit, evidence: it was throttled, remedy: raise it, link: there}]
      caveats: [a doubt]
)";

TEST(ChaosSchedules, StatusAndCheckShowFindingsAndCaveatsAndExitAsBefore) {
    cli_test::StubCluster cluster;
    cluster.answer(cli_test::kShopPath, {{200, objectOf(kShop)}});
    const auto checkBefore = cluster.run({"check", "shop"}).exitCode;
    cluster.answer(std::string(kGroup) + "chaosschedules", {{200, objectOf(kWithNotes)}});
    for (const auto& [verb, code] : {std::pair("status", 0), std::pair("check", checkBefore)}) {
        for (const char* format : {"text", "json"}) {
            const auto result = cluster.run({verb, "shop", "-o", format});
            EXPECT_EQ(result.exitCode, code) << result.err;
            EXPECT_THAT(result.out, AllOf(HasSubstr("CPULimit"), HasSubstr("it was throttled"),
                                          HasSubstr("raise it"), HasSubstr("a doubt")));
        }
    }
}

TEST(ChaosSchedules, TheLivePageShowsFindingsAndCaveatsOfSchedulesAndRuns) {
    // Its status has the fields of both kinds.
    const auto object = objectOf(kWithNotes).at("items").at(0);
    cli::AppSnapshot status{objectOf(kShop), {}, {}};
    status.view.chaosSchedules.push_back(cli::summaryOfSchedule(object, {}));
    cli::page::Activity activity;
    activity.chaosRuns.push_back(object);
    const auto state = cli::page::stateOf(status, {}, activity, {});
    EXPECT_EQ(base::textAt(state, "/chaosSchedules/1"),
              "nightly, finding CPULimit: it was throttled; to fix it: raise it (there)");
    EXPECT_EQ(base::textAt(state, "/chaosSchedules/2"), "nightly, caveat: a doubt");
    EXPECT_EQ(base::textAt(state, "/recent/0/title"),
              "Chaos run nightly: Resilient, with findings");
    EXPECT_THAT(base::textAt(state, "/recent/0/text"),
                AllOf(HasSubstr("it was throttled"), HasSubstr("a doubt")));
}

TEST(FilesOfThePlugin, NoDocumentIsIgnoredSilently) {
    const cli_test::StubCluster cluster;
    const auto file = kShop + experimentNamed("kill") + "---\nkind: ConfigMap\n";
    for (std::vector<std::string> command : {std::vector<std::string>{"plan"},
                                             {"export", "dns"},
                                             {"restore", "shop"},
                                             {"chaos", "run"}}) {
        command.insert(command.end(), {"-f", "-"});
        EXPECT_THAT(cluster.run(command, file).err,
                    HasSubstr("standard input:8: ConfigMap is ignored"))
            << command.front();
    }
}

TEST(FilesOfThePlugin, NoExperimentStartsIfALaterOneWouldBeRefused) {
    cli_test::StubCluster cluster;
    cluster.answer(std::string(kGroup) + "chaosexperiments/a",
                   {{200, objectOf(experimentNamed("a"))}});
    cluster.answer(std::string(kGroup) + "chaosexperiments/b", {{422}});
    for (const auto& [second, said] :
         {std::pair("b", "ns/b"), std::pair("a", "in the file twice")}) {
        const auto result = cluster.run({"chaos", "run", "-f", "-"},
                                        experimentNamed("a") + experimentNamed(second));
        EXPECT_EQ(result.exitCode, 1);
        EXPECT_THAT(result.err, AllOf(HasSubstr("nothing was started"), HasSubstr(said)));
    }
    for (const auto& request : cluster.requests()) {
        EXPECT_THAT(request.target, HasSubstr("dryRun=All"));
    }
}

}  // namespace
}  // namespace chaos_schedules_test
