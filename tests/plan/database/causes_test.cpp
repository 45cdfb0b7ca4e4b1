// What `Ready` says of a database that cannot work, and that a correction reaches its members.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "api/condition.h"
#include "plan/database/members.h"
#include "plan/plan.h"
#include "plan/root_cause.h"
#include "plan/status.h"

namespace {

using namespace database_test;
using base::Json;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;

constexpr const char* kManyConnections =
    R"({"replicas":0,"parameters":[{"name":"max_connections","value":"65535"}]})";

std::string readyMessage(const api::ScalableApp& spec, const plan::Observed& seen) {
    auto plan = plan::planApp(spec, seen);
    auto all = api::fromJson<api::AppStatus>(plan.status).conditions;
    return api::findCondition(all, "Ready")->message;
}

TEST(DatabaseCauses, AFullDiskComesBeforeTheCrashThatItCauses) {
    auto spec = app(R"({"replicas":0})");
    auto seen =
        running(spec, {{"replica", {.ready = false, .state = "crashed", .diskFull = true}}});
    EXPECT_EQ(readyMessage(spec, seen),
              "database: DiskFull \"data-shop-pg-0\": less than 32 MiB are free: raise "
              "`database.storage.sizeGiB`, which is 10");
}

TEST(DatabaseCauses, AStandbyThatIsBeingClonedIsStarting) {
    const auto spec = app(R"({"replicas":1})");
    const auto seen =
        running(spec, {{"leader"}, {"replica", {.ready = false, .state = "creating replica"}}});
    EXPECT_THAT(readyMessage(spec, seen),
                HasSubstr("Starting: shop-pg-1 is copying the primary's data"));
}

TEST(DatabaseCauses, AStandbysCopyStopsOnlyTheDatabasesDeadline) {
    const auto stalledAfterAnHour = [](const char* state, const std::set<std::string>& tiers) {
        auto spec = app(R"({"replicas":1})");
        auto seen = running(spec, {{"leader"}, {"replica", {.ready = false, .state = state}}});
        for (int i = 0; i < 3; ++i, seen.now += std::chrono::minutes(30)) {
            std::vector<plan::TierReport> reports;
            for (const auto& tier : plan::tiers()) {
                if (tiers.contains(tier.name)) {
                    reports.push_back({.tier = &tier, .state = tier.state(spec, seen)});
                }
            }
            spec.status.conditions = plan::judge(spec, reports, "", seen).status.conditions;
        }
        const auto* stalled = api::findCondition(spec.status.conditions, "Stalled");
        return stalled == nullptr ? "" : stalled->message.substr(0, stalled->message.find(':'));
    };
    EXPECT_EQ(stalledAfterAnHour("creating replica", {"database"}), "");
    EXPECT_EQ(stalledAfterAnHour("starting", {"database"}), "database");
    EXPECT_EQ(stalledAfterAnHour("creating replica", {"database", "web"}), "web");
}

api::Condition conditionWith(const char* type, const std::vector<Member>& members) {
    auto spec = app(R"({"replicas":)" + std::to_string(members.size() - 1) + "}");
    auto status = plan::planApp(spec, running(spec, members)).status;
    return *api::findCondition(api::fromJson<api::AppStatus>(status).conditions, type);
}

std::vector<Member> primaryWithLogin(const std::string& result) {
    return {{"leader", {.tags = R"({"login":")" + result + R"("})"}}};
}

TEST(DatabaseCauses, ABindingThatDoesNotWorkIsNotReady) {
    for (const char* reason : {"DatabaseMissing", "LoginFailed", "ReadOnly"}) {
        auto ready = conditionWith("DatabaseReady", primaryWithLogin(reason));
        EXPECT_EQ(ready.status + " " + ready.reason, std::string("False ") + reason);
        EXPECT_THAT(ready.message, HasSubstr("kubectl scalableapp psql shop -n ns -- "));
    }
    for (const char* harmless : {"Works", "NotChecked", "TooManyConnections", "Checking"}) {
        EXPECT_EQ(conditionWith("DatabaseReady", primaryWithLogin(harmless)).status, "True");
    }
    EXPECT_EQ(conditionWith("Ready", primaryWithLogin("Checking")).reason, "CheckingLogin");
}

TEST(DatabaseCauses, AMemberThatReportsNoLoginIsReadyAndNotChecked) {
    auto spec = app(R"({"replicas":0})");
    auto status = plan::planApp(spec, running(spec, {{"leader"}})).status;
    EXPECT_EQ(base::textAt(status, "/database/members/0/login"), "NotChecked");
    EXPECT_EQ(conditionWith("DatabaseReady", {{"leader"}}).status, "True");
}

TEST(DatabaseCauses, AStalledStandbyDoesNotCountWhilePatroniCallsItStreaming) {
    const std::vector<Member> members{{"leader"}, {"replica", {.tags = R"({"stalled":true})"}}};
    EXPECT_EQ(conditionWith("ReplicationHealthy", members).status, "False");
    EXPECT_EQ(conditionWith("Ready", members).reason, "StandbyCannotFollow");
}

TEST(DatabaseCauses, EmptyVolumesAreNamedOnlyWhenNoMemberHasData) {
    const Member empty{"replica",
                       {.ready = false,
                        .state = "stopped",
                        .tags = R"({"noData":true,"waiting":"waiting for leader to bootstrap"})"}};
    EXPECT_EQ(conditionWith("Stalled", {empty, empty}).reason, "DataMissing");
    auto ready =
        conditionWith("Ready", {empty, {"replica", {.ready = false, .state = "starting"}}});
    EXPECT_THAT(ready.message, HasSubstr("Patroni of shop-pg-0: waiting for leader to bootstrap"));
    EXPECT_THAT(ready.message, Not(HasSubstr("delete endpoints")));
}

TEST(DatabaseCauses, APendingClaimIsNamedWithWhatItsProvisionerSays) {
    auto spec = app(R"({"replicas":0})");
    auto seen = running(spec, {{"replica", {.ready = false, .state = "stopped"}}});
    auto& claim = *find(seen, "PersistentVolumeClaim", "data-shop-pg-0");
    EXPECT_FALSE(plan::needsEvents(claim));
    claim["status"]["phase"] = "Pending";
    EXPECT_TRUE(plan::needsEvents(claim));
    EXPECT_THAT(readyMessage(spec, seen), Not(HasSubstr("ClaimPending")));
    claim["events"] = Json::array({{{"reason", "ProvisioningFailed"}, {"message", "no quota"}}});
    EXPECT_THAT(readyMessage(spec, seen), HasSubstr("ClaimPending \"data-shop-pg-0\": no quota"));
}

TEST(DatabaseCauses, AnImageWithoutTheProgramsIsNamedWithItsField) {
    auto spec = app(R"({"replicas":0})");
    auto seen = running(spec, {{"replica", {.ready = false, .state = "stopped"}}});
    auto& pod = *find(seen, "Pod", "shop-pg-0");
    pod["spec"]["containers"] = Json::array({{{"name", "postgres"}, {"image", "debian:12"}}});
    pod["status"]["containerStatuses"] =
        *base::parseJson(R"([{"name":"postgres","state":{"terminated":{"exitCode":127}}}])");
    EXPECT_THAT(readyMessage(spec, seen), HasSubstr("ImageLacksPrograms \"debian:12\""));
    EXPECT_THAT(readyMessage(spec, seen), HasSubstr("set `database.image`"));
}

TEST(DatabaseCauses, AMistakenSpecIsRefusedAndNoMemberIsTouched) {
    auto seen = running(app(), {{"leader"}, {"sync_standby"}, {"replica"}});
    for (const auto& [database, message] :
         {std::pair(R"({"resources":{"limits":{"memory":"16Mi"}}})", "is 16Mi: set it to 256Mi"),
          {R"({"parameters":[{"name":"shared_buffers","value":"2GB"}]})",
           "is 1Gi: set it to 2176Mi"},
          {R"({"parameters":[{"name":"work_mem","value":"64Mi"}]})",
           "has \"64Mi\": write a number"},
          {R"({"parameters":[{"name":"shared_buffers","value":"nan"}]})", "has \"nan\""}}) {
        auto plan = plan::planApp(app(database), seen);
        EXPECT_THAT(plan.refusals, testing::ElementsAre(HasSubstr(message)));
        EXPECT_EQ(find(plan, "StatefulSet", "shop-pg"), nullptr);
        EXPECT_THAT(plan.removals, IsEmpty());
        EXPECT_THAT(plan.commands, IsEmpty());
    }
}

TEST(DatabaseCauses, AValueThatPatroniWouldClampOrDropIsRefused) {
    for (const auto& [name, value, remedy] :
         {std::tuple("max_connections", "10", "write a value from 25 to 65535"),
          {"max_connections", "100MB", "write a number without a unit"},
          {"checkpoint_timeout", "2d", "write a value from 30s to 86400s"},
          {"checkpoint_completion_target", "90", "write a value from 0 to 1"},
          {"shared_buffers", "64kB", "write a value from 128kB to"},
          {"shared_buffers", "1e300", "write a value from 128kB to"},
          {"max_wal_size", "16MB", "write a value from 32MB to"},
          {"log_temp_files", "-2", "write a value from -1 to"},
          {"work_mem", "5s", "write a number, with a unit of PostgreSQL (kB, MB"},
          {"work_mem", "64mb", "write a number, with a unit of PostgreSQL (kB, MB"},
          {"work_mem", "64 8kB", "write a number, with a unit of PostgreSQL (kB, MB"},
          {"lock_timeout", "5m", "write a number, with a unit of PostgreSQL (ms, s, min"},
          {"lock_timeout", "s", "write a number"},
          {"huge_pages", "yes please", R"(write one of "on", "off", "try")"},
          {"jit", "enabled", R"(write "on" or "off")"},
          {"wal_compression", "gzip", R"(write "on", "off", pglz)"}}) {
        Json database{{"parameters", Json::array({{{"name", name}, {"value", value}}})}};
        EXPECT_THAT(plan::planApp(app(base::dumpJson(database)), {}).refusals,
                    testing::ElementsAre(HasSubstr(std::string(value) + "\": " + remedy)));
    }
}

TEST(DatabaseCauses, ATimeZoneThatAMemberDoesNotKnowIsNamedUntilItIsCorrected) {
    auto spec = app(R"({"replicas":0,"parameters":[{"name":"timezone","value":"Berlin"}]})");
    auto seen = running(spec, {{"leader", {.unknownTimeZone = "Berlin"}}});
    EXPECT_THAT(readyMessage(spec, seen),
                HasSubstr("InvalidParameter \"timezone\": `database.parameters` has \"Berlin\""));
    spec.database->parameters[0].value = "Europe/Berlin";
    EXPECT_THAT(readyMessage(spec, seen), Not(HasSubstr("InvalidParameter")));
}

// An earlier CRD accepted these.
TEST(DatabaseCauses, AStoredPlaceholderOrControlCharacterReachesNoMember) {
    auto seen = running(app(), {{"leader"}, {"sync_standby"}, {"replica"}});
    for (const api::NameValue& parameter : {api::NameValue{"timezone", "${password:superuser}"},
                                            {"work_mem", std::string("64\0x", 4)}}) {
        auto spec = app();
        spec.database->parameters = {parameter};
        auto plan = plan::planApp(spec, seen);
        EXPECT_THAT(plan.refusals, testing::ElementsAre(HasSubstr(parameter.name)));
        EXPECT_THAT(plan.commands, IsEmpty());
    }
}

TEST(DatabaseCauses, ValuesAsPostgresqlWritesThemPass) {
    auto spec = app(R"({"resources":{"limits":{"memory":"256Mi"}},"parameters":[
        {"name":"shared_buffers","value":"16384"},{"name":"work_mem","value":"4 MB"},
        {"name":"random_page_cost","value":"1.1"},{"name":"log_temp_files","value":"-1"},
        {"name":"hot_standby_feedback","value":"on"},{"name":"huge_pages","value":"try"},
        {"name":"max_standby_streaming_delay","value":"5min"},
        {"name":"jit","value":"OFF"},{"name":"wal_compression","value":"lz4"},
        {"name":"max_connections","value":"25"},{"name":"checkpoint_timeout","value":"1d"},
        {"name":"lock_timeout","value":"2min"},{"name":"timezone","value":"Europe/Berlin"}]})");
    EXPECT_THAT(plan::planApp(spec, {}).refusals, IsEmpty());
}

TEST(DatabaseCauses, ACorrectedParameterIsStoredWithoutAPrimary) {
    auto seen =
        running(app(kManyConnections), {{"replica", {.ready = false, .state = "start failed"}}});
    auto plan = plan::planApp(app(R"({"replicas":0})"), seen);
    ASSERT_EQ(plan.commands.size(), 1U);
    EXPECT_EQ(plan.commands[0].body, R"({"postgresql":{"parameters":{"max_connections":"100"}}})");
}

TEST(DatabaseCauses, ACorrectedParameterReachesADatabaseThatNeverRan) {
    auto seen = running(app(kManyConnections), {{"replica", {.ready = false, .state = "stopped"}}});
    auto spec = app(R"({"replicas":0})");
    auto members = [&] {
        return base::dumpJson(*find(plan::planApp(spec, seen), "StatefulSet", "shop-pg"));
    };
    EXPECT_THAT(members(), Not(HasSubstr("65535")));
    // One that has run no longer reads the first settings, and may be in crash recovery.
    spec.remember({{"database", {{"timeline", 1}}}});
    EXPECT_THAT(members(), HasSubstr("65535"));
}

}  // namespace
