// What `check` makes of a cluster's answers.
#include "cli/check/checks.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <fstream>

#include "base/json.h"

namespace {

using base::Json;
using cli::Verdict;
using testing::HasSubstr;

Json withCondition(const char* type, const char* status, Json object = Json::object()) {
    object["status"]["conditions"] = Json::array({{{"type", type}, {"status", status}}});
    return object;
}

Json node(const std::string& zone, const char* ready = "True") {
    Json labels = Json::object();
    if (!zone.empty()) {
        labels["topology.kubernetes.io/zone"] = zone;
    }
    return withCondition("Ready", ready, {{"metadata", {{"labels", labels}}}});
}

Json process(int ready, int wanted) {
    return {{"metadata", {{"namespace", "sys"}}},
            {"spec", {{"replicas", wanted}}},
            {"status", {{"readyReplicas", ready}}}};
}

TEST(Checks, TheServerMustBeNewEnough) {
    EXPECT_EQ(cli::serverCheck({{"major", "1"}, {"minor", "36"}}).verdict, Verdict::Good);
    EXPECT_EQ(cli::serverCheck({{"major", "1"}, {"minor", "31+"}}).verdict, Verdict::Good);
    EXPECT_EQ(cli::serverCheck({{"major", "1"}, {"minor", "30"}}).verdict, Verdict::Bad);
    EXPECT_EQ(cli::serverCheck(Json::object()).verdict, Verdict::Bad);
}

std::string projectText(const std::string& file) {
    std::ifstream in(std::string(PROJECT) + "/" + file);
    return {std::istreambuf_iterator<char>(in), {}};
}

TEST(Checks, TheOldestServerIsTheSameEverywhere) {
    std::string oldest = "1." + std::to_string(cli::kOldestMinor);
    EXPECT_THAT(projectText("charts/scalableapp/Chart.yaml"),
                HasSubstr("kubeVersion: \">=" + oldest + ".0-0\""));
    EXPECT_THAT(projectText("README.md"), HasSubstr("Kubernetes " + oldest + " or newer"));
}

TEST(Checks, MetricsAreMissedButNotNeeded) {
    EXPECT_EQ(cli::metricsCheck(nullptr).verdict, Verdict::Warning);
    auto broken = withCondition("Available", "False");
    EXPECT_EQ(cli::metricsCheck(&broken).verdict, Verdict::Warning);
    auto works = withCondition("Available", "True");
    EXPECT_EQ(cli::metricsCheck(&works).verdict, Verdict::Good);
}

TEST(Checks, NodesSpreadOverZonesOrAreWarnedOf) {
    EXPECT_EQ(cli::nodesCheck({}).verdict, Verdict::Bad);
    EXPECT_EQ(cli::nodesCheck({node("a", "False")}).verdict, Verdict::Bad);
    EXPECT_EQ(cli::nodesCheck({node("a")}).verdict, Verdict::Warning);
    EXPECT_THAT(cli::nodesCheck({node(""), node("")}).remedy, HasSubstr("label nodes"));
    auto good = cli::nodesCheck({node("a"), node("b"), node("b", "False")});
    EXPECT_EQ(good.verdict, Verdict::Good);
    EXPECT_EQ(good.what, "2 Ready nodes in 2 zones");
}

TEST(Checks, DefinitionsMustBeThereAndEstablished) {
    EXPECT_EQ(cli::definitionCheck("a", nullptr).verdict, Verdict::Bad);
    auto pending = withCondition("Established", "False");
    EXPECT_EQ(cli::definitionCheck("a", &pending).verdict, Verdict::Bad);
    auto there = withCondition("Established", "True");
    EXPECT_EQ(cli::definitionCheck("a", &there).verdict, Verdict::Good);
}

TEST(Checks, ProcessesNeedAReadyPodEach) {
    EXPECT_EQ(cli::processCheck("operator", {}).verdict, Verdict::Bad);
    EXPECT_EQ(cli::processCheck("operator", {process(0, 2)}).verdict, Verdict::Bad);
    EXPECT_EQ(cli::processCheck("operator", {process(1, 2)}).verdict, Verdict::Warning);
    EXPECT_EQ(cli::processCheck("operator", {process(1, 1)}).verdict, Verdict::Warning);
    EXPECT_EQ(cli::processCheck("chaos", {process(1, 1)}).verdict, Verdict::Good);
    EXPECT_EQ(cli::processCheck("operator", {process(2, 2)}).verdict, Verdict::Good);
}

TEST(Checks, AnInstallationWithoutChaosIsWhole) {
    auto chaos = cli::processCheck("chaos", {});
    EXPECT_EQ(chaos.verdict, Verdict::Warning);
    EXPECT_THAT(chaos.remedy, HasSubstr("chaos.enabled=true"));
    EXPECT_EQ(cli::processCheck("chaos", {process(0, 1)}).verdict, Verdict::Bad);
}

TEST(Checks, TheFirstApplicationThatIsNotReadyIsNamed) {
    Json named{{"metadata", {{"name", "shop"}, {"namespace", "ns"}}}};
    EXPECT_EQ(cli::appsCheck({withCondition("Ready", "True", named)}).verdict, Verdict::Good);
    EXPECT_THAT(cli::appsCheck({withCondition("Ready", "False", named)}).remedy,
                HasSubstr("status shop -n ns"));
}

TEST(Checks, OnlyBadOnesFailTheCommandAndEveryLineHasItsRemedy) {
    std::vector<cli::Check> checks{cli::rightsCheck(true), cli::metricsCheck(nullptr)};
    EXPECT_TRUE(cli::allWell(checks));
    checks.push_back(cli::rightsCheck(false));
    EXPECT_FALSE(cli::allWell(checks));
    EXPECT_EQ(cli::text({checks[2]}),
              "✖ may not create CRDs and ClusterRoles\n"
              "    install as a cluster administrator\n");
    EXPECT_EQ(base::stringAt(cli::json(checks), "/1/verdict"), "warning");
}

TEST(Checks, PendingRestartsAndFailingBackupsAreListedForTheFleet) {
    const auto app = *base::parseJson(R"({"metadata": {"name": "shop", "namespace": "ns"},
        "status": {"conditions": [{"type": "RestartPending", "status": "True"},
            {"type": "BackupReady", "status": "False"}, {"type": "ArchiveHealthy", "status": "False"},
            {"type": "RehearsalPassed", "status": "False"}]}})");
    const auto well = *base::parseJson(R"({"status": {"conditions": [
        {"type": "BackupReady", "status": "True"}, {"type": "RehearsalPassed", "status": "Unknown"}]}})");
    EXPECT_TRUE(cli::conditionChecks({well}).empty());
    const auto checks = cli::conditionChecks({well, app, app});
    ASSERT_EQ(checks.size(), 4U);
    EXPECT_EQ(checks[0].what, "a restart is pending: ns/shop, ns/shop");
    EXPECT_THAT(checks[0].remedy, HasSubstr("restart --pending"));
    EXPECT_EQ(checks[3].remedy, "kubectl scalableapp status shop -n ns");
    EXPECT_THAT(cli::conditionChecks(std::vector(12, app))[1].what,
                testing::EndsWith("ns/shop and 2 other applications"));
}

TEST(Checks, EachKindOfWarningIsNamedOnce) {
    const auto app = *base::parseJson(R"({"metadata": {"name": "shop", "namespace": "ns"},
        "status": {"warnings": [{"reason": "NoResourceRequests", "message": "set them"}]}})");
    EXPECT_THAT(
        cli::text(cli::warningChecks({app, app})),
        testing::HasSubstr("NoResourceRequests: ns/shop and 1 other application\n    set them"));
}

}  // namespace
