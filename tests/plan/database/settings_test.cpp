// Settings that depend on when a database was created, and on what its members can do.
#include "plan/database/settings.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "plan/database/declared.h"
#include "plan/database/members.h"
#include "plan/database/state.h"
#include "plan/plan.h"

namespace database_test {
namespace {

using base::Json;

Json parametersOf(const Json& settings) {
    return settings.at("postgresql").at("parameters");
}

TEST(DatabaseSettings, OnlyNewDatabasesGetDefaultsThatNeedARestart) {
    const auto shop = app(
        R"({"resources": {"limits": {"memory": "4Gi"}}, "parameters": [{"name": "work_mem", "value": "1MB"}]})");
    const auto first = parametersOf(plan::firstSettings(plan::clusterOf(shop)));
    EXPECT_EQ(first["shared_buffers"], "1024MB");
    EXPECT_EQ(first["work_mem"], "1MB");
    EXPECT_EQ(first["wal_level"], "logical");
    EXPECT_EQ(first["archive_mode"], "on");
    EXPECT_EQ(first["shared_preload_libraries"], "pg_stat_statements");
    const Json ofFirstRelease = plan::patroniSettings(*shop.database);
    EXPECT_EQ(parametersOf(plan::wantedSettings(plan::clusterOf(shop), {}, {}, ofFirstRelease)),
              parametersOf(ofFirstRelease));
}

TEST(DatabaseSettings, TheLogOfARunningDatabaseChangesWithoutARestart) {
    const auto before = app(R"({"replicas": 0})");
    const auto after = app(R"({"replicas": 0, "parameters": [
        {"name": "log_line_prefix", "value": "%m %u %d "},
        {"name": "log_parameter_max_length", "value": "1kB"}]})");
    auto seen = running(before, {{"leader"}});
    const auto changed = plan::planApp(after, seen);
    EXPECT_EQ(parametersOf(settingsSent(changed))["log_line_prefix"], "%m %u %d ");
    EXPECT_EQ(parametersOf(settingsSent(changed))["log_parameter_max_length"], "1kB");
    EXPECT_EQ(find(changed, "StatefulSet", "shop-pg")->at("spec").at("template"),
              find(seen, "StatefulSet", "shop-pg")->at("spec").at("template"));

    auto& config = seen.answers.at("database/shop-pg-0/config").body;
    auto earlier = *base::parseJson(config);
    earlier["postgresql"]["parameters"].erase("log_parameter_max_length");
    config = base::dumpJson(earlier);
    EXPECT_EQ(parametersOf(settingsSent(plan::planApp(before, seen)))["log_parameter_max_length"],
              "0");
}

TEST(DatabaseSettings, ALibraryStaysWhenItsExtensionIsRemoved) {
    const Json present =
        plan::firstSettings(plan::clusterOf(app(R"({"extensions": ["postgis", "timescaledb"]})")));
    EXPECT_EQ(parametersOf(plan::wantedSettings(plan::clusterOf(app()), {}, {},
                                                present))["shared_preload_libraries"],
              "pg_stat_statements,timescaledb");
}

TEST(DatabaseSettings, TlsIsRequiredOnlyOnceEveryMemberHasIt) {
    const Condition withTls{.tags = R"({"tls": "On"})"};
    const auto required = app(R"({"replicas": 1, "tls": {"required": true}})");
    for (const bool all : {false, true}) {
        const auto seen =
            running(app(R"({"replicas": 1})"),
                    {{"leader", all ? withTls : Condition{}}, {"sync_standby", withTls}});
        EXPECT_EQ(plan::requiresTls(settingsSent(plan::planApp(required, seen))), all);
    }
}

TEST(DatabaseSettings, AChangedLocaleIsReported) {
    const auto state =
        plan::databaseState(plan::clusterOf(app(R"({"replicas": 0, "locale": "C"})")),
                            running(app(R"({"replicas": 0})"), {{"leader"}}));
    EXPECT_THAT(state.cause.value_or(plan::Cause()).detail,
                testing::HasSubstr("was created with C.UTF-8"));
}

TEST(DatabaseObjects, AMigrationWaitsForThemAndOnlyDeclaredRolesGetAPassword) {
    const auto shop = app(R"({"replicas": 0, "roles": [{"name": "reports"}]})",
                          R"({"migration": {"command": ["m"]}})");
    auto planWith = [&](Json tag) {
        tag["id"] = *plan::objectSettings(plan::clusterOf(shop)).id;
        auto seen = running(shop, {{"leader", {.tags = base::dumpJson({{"objects", tag}})}}});
        std::erase_if(seen.children, [](const Json& child) { return child["kind"] == "Job"; });
        return plan::planApp(shop, seen);
    };
    auto migrates = [](const plan::Plan& plan) {
        return std::ranges::any_of(
            plan.intents, [](const plan::Intent& one) { return one.object["kind"] == "Job"; });
    };
    const auto waiting = planWith({{"needPassword", Json::array({"reports", "superuser"})}});
    ASSERT_EQ(waiting.commands.size(), 1U);
    EXPECT_EQ(waiting.commands[0].body,
              R"({"role":"reports","password":"${password:database-role-reports}"})");
    EXPECT_FALSE(migrates(waiting));
    EXPECT_TRUE(migrates(planWith(Json::object())));
}

TEST(Database, ZeroWebPodsDoNotHideThatItIsStarting) {
    auto shop = app(R"({"replicas": 0})");
    shop.web.replicas = 0;
    auto readyWith = [&](const Member& member) {
        auto seen = running(shop, {member});
        auto& web = *find(seen, "Deployment", "shop-web");
        web["spec"]["replicas"] = 0;
        seen.children.push_back({{"kind", "ReplicaSet"},
                                 {"metadata",
                                  {{"labels", web["metadata"]["labels"]},
                                   {"ownerReferences", Json::array({{{"uid", "shop-web-uid"},
                                                                     {"controller", true}}})}}}});
        return conditionOf(plan::planApp(shop, seen), "Ready");
    };
    EXPECT_EQ(readyWith({"leader"}), "ScaledToZero");
    EXPECT_EQ(readyWith({"replica"}), "WaitingForPrimary");
}

TEST(DatabaseVolumes, GrowByHalfWhenTheyFillAndNotBeyondTheLimit) {
    auto grownTo = [](int usedMiB, int most) {
        const auto shop = app(R"({"replicas": 0, "storage": {"sizeGiB": 10, "maxSizeGiB": )" +
                              std::to_string(most) + "}}");
        const auto plan = plan::planApp(
            shop, running(shop, {{"leader", {.tags = base::dumpJson({{"usedMiB", usedMiB}})}}}));
        return plan.patches.empty() ? "" : base::textAt(plan.patches[0].operations, "/1/value");
    };
    EXPECT_EQ(grownTo(8600, 100), "");
    EXPECT_EQ(grownTo(8800, 100), "15Gi");
    EXPECT_EQ(grownTo(8800, 12), "12Gi");
    EXPECT_EQ(grownTo(8800, 10), "");
}

}  // namespace
}  // namespace database_test
