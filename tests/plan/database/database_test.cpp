// Decisions about the database, case by case.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "api/condition.h"
#include "plan/database/members.h"
#include "plan/diff.h"
#include "plan/plan.h"

namespace {

using namespace database_test;
using base::Json;
using base::textAt;
using testing::HasSubstr;
using testing::Not;

const std::vector<Member> kThree{{"leader"}, {"sync_standby"}, {"replica"}};

api::Condition condition(const plan::Plan& plan, const std::string& type) {
    auto all = api::fromJson<api::AppStatus>(plan.status).conditions;
    const auto* found = api::findCondition(all, type);
    return found == nullptr ? api::Condition{} : *found;
}

// The members that the plan makes anew.
std::vector<std::string> replaced(const plan::Plan& plan) {
    std::vector<std::string> out;
    for (const auto& removal : plan.removals) {
        if (removal.kind == "Pod") {
            out.push_back(removal.name);
        }
    }
    return out;
}

// The StatefulSet's replicas, and the request for a switchover if there is one.
std::string scalingStep(const plan::Plan& plan) {
    auto out = find(plan, "StatefulSet", "shop-pg")->at("spec").at("replicas").dump();
    for (const auto& command : plan.commands) {
        out += command.path == "/switchover" ? " " + command.body : "";
    }
    return out;
}

std::vector<Member> with(std::vector<Member> members, size_t which, const Condition& condition) {
    members[which].condition = condition;
    return members;
}

TEST(Database, EachPromotionIsAnEventAlsoAfterATimeWithoutAPrimary) {
    auto spec = app();
    auto promotions = [&](const std::vector<Member>& members) {
        auto plan = plan::planApp(spec, running(spec, members));
        spec.remember(plan.status);
        std::string out;
        for (const auto& event : plan.events) {
            out += event.reason == "PrimaryPromoted" ? event.note : "";
        }
        return out;
    };
    EXPECT_EQ(promotions(kThree), "") << "the first primary is no news";
    spec.status.database.edit().timeline = 2;
    EXPECT_EQ(promotions({{"replica"}, {"sync_standby"}, {"replica"}}), "");
    EXPECT_TRUE(
        promotions(kThree).starts_with("database: shop-pg-0 was promoted (timeline 2 to 3)"));
    EXPECT_EQ(promotions(kThree), "");
}

TEST(Database, WritesChangeNoDigestButRolesAndMuchLagDo) {
    auto digest = [spec = app()](const std::vector<Member>& members) {
        auto seen = running(spec, members);
        auto poll = plan::pollsOf(spec, seen).at(0);
        return poll.digest(seen.answers.at(poll.id));
    };
    EXPECT_EQ(digest(kThree), digest(with(kThree, 2, {.lagBytes = 1 << 20})));
    EXPECT_NE(digest(kThree), digest(with(kThree, 2, {.lagBytes = 1 << 26})));
    EXPECT_NE(digest(kThree), digest(with(kThree, 2, {.state = "running"})));
    EXPECT_NE(digest(kThree), digest(with(kThree, 0, {.diskFull = true})));
    EXPECT_NE(digest(kThree), digest({{"leader"}, {"replica"}, {"sync_standby"}}));
}

TEST(Database, WithoutAPrimaryItIsPolledOftenAndRequeuedForItsDeadline) {
    auto spec = app();
    auto seen = running(spec, {{"replica"}, {"replica"}, {"replica"}});
    spec.status.conditions =
        api::fromJson<api::AppStatus>(plan::planApp(spec, seen).status).conditions;
    auto plan = plan::planApp(spec, seen);
    EXPECT_EQ(plan.pollEvery.at("database"), std::chrono::seconds(1));
    ASSERT_TRUE(plan.requeueAfter);
    EXPECT_GT(*plan.requeueAfter, std::chrono::seconds(15));
    EXPECT_LT(*plan.requeueAfter, std::chrono::seconds(21));
}

TEST(Database, RunsAndNothingIsLeftToDo) {
    auto spec = app();
    auto seen = running(spec, kThree);
    auto plan = plan::planApp(spec, seen);
    EXPECT_EQ(condition(plan, "DatabaseReady").status, "True");
    EXPECT_EQ(condition(plan, "ReplicationHealthy").status, "True");
    EXPECT_EQ(textAt(plan.status, "/database/primary"), "shop-pg-0");
    EXPECT_EQ(textAt(plan.status, "/database/primaryZone"), "z1");
    EXPECT_EQ(textAt(plan.status, "/database/synchronousStandby"), "shop-pg-1");
    EXPECT_EQ(base::intAt(plan.status, "/database/timeline"), 3);
    EXPECT_TRUE(plan.removals.empty());
    EXPECT_TRUE(plan.commands.empty());
    EXPECT_TRUE(plan.patches.empty());
    EXPECT_TRUE(plan.secrets.empty());
    for (const auto& intent : plan.intents) {
        if (intent.object["kind"] == "ControllerRevision") {
            continue;  // the serving release is stored one plan after the web Deployment
        }
        auto* there =
            find(seen, textAt(intent.object, "/kind"), textAt(intent.object, "/metadata/name"));
        ASSERT_NE(there, nullptr);
        EXPECT_TRUE(there->at("kind") == "Deployment" || !plan::differs(intent.object, *there))
            << base::dumpJson(intent.object);
    }
}

TEST(Database, ADeletedSecretIsMadeAgainWhenAPodCannotMountIt) {
    auto seen = running(app(), kThree);
    seen.children.push_back(*base::parseJson(R"({"apiVersion":"v1","kind":"Pod",
        "metadata":{"name":"shop-web-1","labels":{"scalableapp.dev/tier":"web"}},
        "events":[{"reason":"FailedMount","message":"SetUp failed: secret \"shop-database\" not found"}]})"));
    EXPECT_EQ(plan::planApp(app(), seen).secrets.size(), 2U);
}

TEST(Database, PasswordsAreInNoObjectButSecrets) {
    auto plan = plan::planApp(app(), {.children = {}, .now = {}});
    ASSERT_EQ(plan.secrets.size(), 3U);
    EXPECT_THAT(textAt(plan.secrets[0].object, "/stringData/uri"),
                HasSubstr("postgresql://app:${password:database}@shop-pg-rw.ns.svc:5432/app"));
    for (const auto& intent : plan.intents) {
        EXPECT_THAT(base::dumpJson(intent.object), Not(HasSubstr("${password")));
    }
}

// Patroni writes every second: the operator must not wake up for it.
TEST(Database, WhatPatroniWritesDoesNotWakeTheOperator) {
    auto plan = plan::planApp(app(), {.children = {}, .now = {}});
    const auto* set = find(plan, "StatefulSet", "shop-pg");
    ASSERT_NE(set, nullptr);
    auto settings = base::parseJson(
        textAt(*set, "/spec/template/metadata/annotations/scalableapp.dev~1patroni.yml"));
    ASSERT_TRUE(settings);
    EXPECT_TRUE(settings->at("kubernetes").at("labels").empty());
    EXPECT_EQ(textAt(*settings, "/kubernetes/scope_label"), "scalableapp.dev/patroni");
}

TEST(Database, DurabilityFollowsTheStandbysWhenItIsNotAskedFor) {
    auto settings = [](const char* database) {
        auto plan = plan::planApp(app(database), {.children = {}, .now = {}});
        auto file = *base::parseJson(
            textAt(*find(plan, "StatefulSet", "shop-pg"),
                   "/spec/template/metadata/annotations/scalableapp.dev~1patroni.yml"));
        const auto& dcs = file["bootstrap"]["dcs"];
        return std::pair(!dcs["postgresql"]["parameters"].contains("synchronous_commit"),
                         dcs["synchronous_mode_strict"].get<bool>());
    };
    EXPECT_EQ(settings("{}"), std::pair(true, true));
    EXPECT_EQ(settings(R"({"replicas":1})"), std::pair(true, false));
    EXPECT_EQ(settings(R"({"replicas":1,"durability":"Synchronous"})"), std::pair(true, true));
    EXPECT_EQ(settings(R"({"replicas":0})"), std::pair(false, false));
    EXPECT_EQ(settings(R"({"durability":"Asynchronous"})"), std::pair(false, false));
}

TEST(Database, TakesNoWritesWithoutTheStandbyThatItWaitsFor) {
    auto spec = app();
    auto plan = plan::planApp(spec, running(spec, {{"leader"}, {"replica"}, {"replica"}}));
    EXPECT_EQ(condition(plan, "DatabaseReady").status, "False");
    auto lenient = app(R"({"durability":"PreferSynchronous"})");
    plan = plan::planApp(lenient, running(lenient, {{"leader"}, {"replica"}, {"replica"}}));
    EXPECT_EQ(condition(plan, "DatabaseReady").status, "True");
}

TEST(Database, AStandbyThatDoesNotFollowIsTold) {
    auto spec = app();
    auto seen = running(spec, with(kThree, 2, {.state = "starting"}));
    auto plan = plan::planApp(spec, seen);
    EXPECT_EQ(condition(plan, "DatabaseReady").status, "True");
    EXPECT_EQ(condition(plan, "ReplicationHealthy").reason, "StandbyMissing");
    EXPECT_EQ(condition(plan, "Ready").status, "False");
    plan = plan::planApp(spec, running(spec, with(kThree, 2, {.lagBytes = 300'000'000})));
    EXPECT_EQ(condition(plan, "ReplicationHealthy").reason, "StandbyBehind");
    EXPECT_EQ(base::intAt(plan.status, "/database/lagMiB"), 256);
    // PostgreSQL is down in a pod that runs: only Patroni knows.
    plan = plan::planApp(spec, running(spec, with(kThree, 2, {.state = "start failed"})));
    EXPECT_THAT(condition(plan, "Ready").message, HasSubstr("PostgreSQLDown \"shop-pg-2\""));
}

TEST(Database, ANewPatroniAloneRestartsNothing) {
    auto spec = app();
    auto seen = running(spec, kThree);
    seen.environment.patroniImage = "scalableapp-patroni:next";
    auto image = [](const plan::Plan& plan) {
        return textAt(*find(plan, "StatefulSet", "shop-pg"),
                      "/spec/template/spec/initContainers/0/image");
    };
    EXPECT_THAT(image(plan::planApp(spec, seen)), Not(HasSubstr("next")));
    auto changed = app(R"({"image":"postgres:17.2"})");
    EXPECT_THAT(image(plan::planApp(changed, seen)), HasSubstr("next"));
}

// A volume cannot follow its pod into another zone.
TEST(Database, OtherZonesMoveNoMember) {
    auto before = app("{}", R"({"zones":[{"name":"z1"},{"name":"z2"}]})");
    auto seen = running(before, kThree);
    auto plan = plan::planApp(app("{}", R"({"zones":[{"name":"z2"},{"name":"z3"}]})"), seen);
    EXPECT_FALSE(plan::differs(*find(plan, "StatefulSet", "shop-pg"),
                               *find(seen, "StatefulSet", "shop-pg")));
}

TEST(Database, MembersAreReplacedOneByOneThePrimaryLast) {
    auto spec = app();
    Condition old{.outdated = true};
    std::vector<Member> all{{"leader", old}, {"sync_standby", old}, {"replica", old}};
    using Names = std::vector<std::string>;
    EXPECT_EQ(replaced(plan::planApp(spec, running(spec, all))), Names{"shop-pg-2"});
    // It is back and does not follow yet.
    all[2].condition = {.state = "starting"};
    EXPECT_EQ(replaced(plan::planApp(spec, running(spec, all))), Names{});
    all[2].condition = {};
    EXPECT_EQ(replaced(plan::planApp(spec, running(spec, all))), Names{"shop-pg-1"});
    all[1].condition = {};
    EXPECT_EQ(replaced(plan::planApp(spec, running(spec, all))), Names{"shop-pg-0"});
    all[0].condition = {};
    EXPECT_EQ(replaced(plan::planApp(spec, running(spec, all))), Names{});
}

TEST(Database, ThePrimaryStaysUntilAStandbyMayTakeOver) {
    auto goes = [](const char* database, const std::vector<Member>& members) {
        auto spec = app(database);
        return !replaced(plan::planApp(spec, running(spec, members))).empty();
    };
    Member primary{"leader", {.outdated = true}};
    EXPECT_FALSE(goes(R"({"replicas":1})", {primary, {"replica"}}));
    EXPECT_FALSE(goes(R"({"replicas":2})", {primary, {"replica"}, {"replica"}}));
    EXPECT_TRUE(goes(R"({"replicas":1})", {primary, {"sync_standby"}}));
    EXPECT_FALSE(goes(R"({"replicas":1,"durability":"Asynchronous"})", {primary, {"replica"}}));
    EXPECT_TRUE(goes(R"({"replicas":0})", {primary}));
}

// A primary that is scaled away never returns, and no other member could lead.
TEST(Database, ThePrimarySwitchesOverBeforeItIsScaledAway) {
    auto spec = app(R"({"replicas":1})");
    auto step = [&](const std::vector<Member>& members) {
        return scalingStep(plan::planApp(spec, running(spec, members)));
    };
    EXPECT_EQ(step({{"replica"}, {"replica"}, {"leader"}}), "3");
    EXPECT_EQ(step({{"replica"}, {"sync_standby"}, {"leader"}}), R"(3 {"leader":"shop-pg-2"})");
    EXPECT_EQ(step({{"replica"}, {"leader"}, {"replica"}}), "2");
}

TEST(Database, ScalingDownWaitsForATerminatingPrimaryOrSuccessor) {
    auto spec = app(R"({"replicas":0})");
    auto step = [&](const std::vector<Member>& members) {
        auto seen = running(spec, members);
        for (auto& child : seen.children) {
            if (child["kind"] == "StatefulSet") {
                child["spec"]["replicas"] = 2;
            } else if (child["metadata"]["name"] == "shop-pg-2") {
                child["metadata"]["deletionTimestamp"] = "2026-01-01T00:00:00Z";
            }
        }
        return scalingStep(plan::planApp(spec, seen));
    };
    EXPECT_EQ(step({{"replica"}, {"sync_standby"}, {"leader"}}), "2");
    EXPECT_EQ(step({{"replica"}, {"leader"}, {"sync_standby"}}), "2");
    EXPECT_EQ(step({{"leader"}, {"sync_standby"}, {"replica"}}), "1");
}

TEST(Database, ThePrimaryIsNotReplacedWhileItsSuccessorIsScaledAway) {
    auto spec = app(R"({"replicas":0})");
    auto plan =
        plan::planApp(spec, running(spec, {{"leader", {.outdated = true}}, {"sync_standby"}}));
    EXPECT_EQ(scalingStep(plan), "1");
    EXPECT_THAT(replaced(plan), testing::IsEmpty());
}

// Else a mistaken image could never be corrected.
TEST(Database, ABrokenStandbyGetsItsNewTemplateAtOnce) {
    auto spec = app();
    auto members = with(kThree, 2, {.ready = false, .outdated = true, .state = "stopped"});
    EXPECT_EQ(replaced(plan::planApp(spec, running(spec, members))),
              std::vector<std::string>{"shop-pg-2"});
}

TEST(Database, StandbysGoOneByOne) {
    auto spec = app(R"({"replicas":0})");
    auto count = [&](const std::vector<Member>& members) {
        auto plan = plan::planApp(spec, running(spec, members));
        return base::intAt(*find(plan, "StatefulSet", "shop-pg"), "/spec/replicas");
    };
    EXPECT_EQ(count(kThree), 2);
    // Its place would go to a member that leaves as well.
    EXPECT_EQ(count({{"replica"}, {"replica", {.state = "starting"}}, {"leader"}}), 3);
    EXPECT_EQ(count({{"replica"}, {"leader"}}), 2);
    EXPECT_EQ(count({{"leader"}, {"sync_standby"}}), 1);
}

TEST(Database, SettingsAreSentToThePrimary) {
    auto before = app(R"({"parameters":[{"name":"temp_buffers","value":"8MB"}]})");
    auto after = app(R"({"parameters":[{"name":"max_connections","value":"300"}]})");
    auto plan = plan::planApp(after, running(before, kThree));
    ASSERT_EQ(plan.commands.size(), 1U);
    EXPECT_EQ(plan.commands[0].address, "10.0.0.1");
    EXPECT_EQ(plan.commands[0].method + " " + plan.commands[0].path, "PATCH /config");
    ASSERT_TRUE(plan.commands[0].login);
    auto sent = *base::parseJson(plan.commands[0].body);
    EXPECT_EQ(
        sent,
        *base::parseJson(
            R"({"postgresql":{"parameters":{"max_connections":"300","temp_buffers":null}}})"));
    // No pod starts anew for a setting.
    EXPECT_TRUE(replaced(plan).empty());
}

// Copying the data takes as long as it takes: no write may wait for it.
TEST(Database, WritesWaitForNoStandbyThatIsStillBeingMade) {
    auto alone = app(R"({"replicas":0})");
    auto spec = app();
    auto seen = running(alone, {{"leader"}});
    auto plan = plan::planApp(spec, seen);
    ASSERT_EQ(plan.commands.size(), 1U);
    EXPECT_THAT(plan.commands[0].body, HasSubstr(R"("synchronous_commit":null)"));
    EXPECT_THAT(plan.commands[0].body, Not(HasSubstr("synchronous_mode_strict")));
}

TEST(Database, WhatNeedsARestartGetsOneStandbysFirst) {
    auto spec = app();
    Condition pending{.pendingRestart =
                          R"({"max_connections":{"old_value":"90","new_value":"100"}})"};
    std::vector<Member> members{{"leader", pending}, {"sync_standby", pending}, {"replica"}};
    auto plan = plan::planApp(spec, running(spec, members));
    ASSERT_EQ(plan.commands.size(), 1U);
    EXPECT_EQ(plan.commands[0].path, "/restart");
    EXPECT_EQ(plan.commands[0].address, "10.0.0.2");
}

// The first standby restarted for ever, and the primary never.
TEST(Database, ALowerLimitRestartsThePrimaryFirst) {
    auto restarted = [spec = app()](const std::vector<Member>& members) {
        return plan::planApp(spec, running(spec, members)).commands.at(0).address;
    };
    const std::string lower = R"("max_connections":{"old_value":"100","new_value":"50"})";
    Condition alone{.pendingRestart = "{" + lower + "}"};
    EXPECT_EQ(restarted({{"sync_standby", alone}, {"leader", alone}, {"replica", alone}}),
              "10.0.0.2");
    EXPECT_EQ(restarted({{"sync_standby", alone}, {"leader"}, {"replica", alone}}), "10.0.0.3");

    // Standbys stop replaying when the primary has a higher limit than they have.
    Condition mixed{.pendingRestart =
                        "{" + lower +
                        R"(,"max_worker_processes":{"old_value":"8","new_value":"16"}})"};
    EXPECT_EQ(restarted({{"sync_standby", mixed}, {"leader", mixed}, {"replica", alone}}),
              "10.0.0.1");
}

TEST(Database, VolumesGrowAndTheStatefulSetStaysAsItIs) {
    auto seen = running(app(), kThree);
    auto spec = app(R"({"storage":{"sizeGiB":20}})");
    auto plan = plan::planApp(spec, seen);
    ASSERT_EQ(plan.patches.size(), 3U);
    EXPECT_EQ(plan.patches[0].kind, "PersistentVolumeClaim");
    EXPECT_EQ(plan.patches[0].operations[1]["value"], "20Gi");
    EXPECT_EQ(textAt(*find(plan, "StatefulSet", "shop-pg"),
                     "/spec/volumeClaimTemplates/0/spec/resources/requests/storage"),
              "10Gi");
    seen.refusedPatches["database"] = "only dynamically provisioned pvc can be resized";
    plan = plan::planApp(spec, seen);
    EXPECT_TRUE(plan.patches.empty());
    EXPECT_THAT(condition(plan, "Ready").message, HasSubstr("allowVolumeExpansion"));
    EXPECT_EQ(condition(plan, "DatabaseReady").status, "True");
}

// Kubernetes forgets what Patroni knows of the data when these Services go.
TEST(Database, RemovedItLeavesItsDataAndWhatIsKnownOfIt) {
    auto seen = running(app(), kThree);
    auto without = app("");
    auto removedServices = [&] {
        std::vector<std::string> out;
        for (const auto& removal : plan::planApp(without, seen).removals) {
            EXPECT_NE(removal.kind, "PersistentVolumeClaim");
            if (removal.kind == "Service") {
                out.push_back(removal.name);
            }
        }
        return out;
    };
    EXPECT_THAT(removedServices(),
                testing::UnorderedElementsAre("shop-pg", "shop-pg-rw", "shop-pg-ro",
                                              "shop-pg-rw-failover"));
    std::erase_if(seen.children,
                  [](const Json& child) { return child["kind"] == "PersistentVolumeClaim"; });
    EXPECT_EQ(removedServices().size(), 6U);
}

TEST(Database, ReadingGoesOnAtThePrimaryWithoutStandbys) {
    auto spec = app();
    auto role = [&](const std::vector<Member>& members) {
        auto plan = plan::planApp(spec, running(spec, members));
        return textAt(*find(plan, "Service", "shop-pg-ro"), "/spec/selector/scalableapp.dev~1role");
    };
    EXPECT_EQ(role(kThree), "replica");
    EXPECT_EQ(role({{"leader"}, {"replica", {.ready = false}}, {"replica", {.ready = false}}}), "");
}

TEST(Database, SynchronousNeedsAStandby) {
    Json object{{"apiVersion", api::kApiVersion},
                {"kind", api::kKind},
                {"metadata", {{"name", "shop"}}},
                {"spec",
                 {{"web", {{"image", "shop:1"}}},
                  {"database", {{"replicas", 0}, {"durability", "Synchronous"}}}}}};
    auto parsed = api::parseScalableApp(object);
    ASSERT_FALSE(parsed);
    EXPECT_THAT(parsed.error().message, HasSubstr("needs `replicas` of 1 or more"));
}

TEST(Database, TheStatusListsItsMembers) {
    auto plan = plan::planApp(app(), running(app(), with(kThree, 2, {.lagBytes = 300'000'000})));
    EXPECT_TRUE(base::sameJson(plan.status["database"]["members"], *base::parseJson(R"([
        {"name":"shop-pg-0","role":"Primary","state":"running","zone":"z1","timeline":3,
         "login":"NotChecked"},
        {"name":"shop-pg-1","role":"SynchronousStandby","state":"streaming","zone":"z2",
         "timeline":3,"lagMiB":0},
        {"name":"shop-pg-2","role":"Standby","state":"streaming","zone":"z3","timeline":3,
         "lagMiB":256}])")))
        << plan.status["database"];
}

TEST(Database, ItsClaimsGoWithItWhereThePolicySaysSo) {
    auto plan = plan::planApp(app("{}", R"({"deletionPolicy":"Delete"})"), {});
    EXPECT_EQ(textAt(*find(plan, "StatefulSet", "shop-pg"),
                     "/spec/persistentVolumeClaimRetentionPolicy/whenDeleted"),
              "Delete");
}

TEST(Database, ItsUrlStandsBeforeAVariableThatRefersToIt) {
    auto spec = app();
    auto& own = spec.web.env.emplace_back();
    own.name = "DSN";
    own.value = "$(DATABASE_URL)";
    auto plan = plan::planApp(spec, {});
    std::string names;
    for (const auto& variable : base::arrayAt(*find(plan, "Deployment", "shop-web"),
                                              "/spec/template/spec/containers/0/env")) {
        names += textAt(variable, "/name") + " ";
    }
    EXPECT_THAT(names, HasSubstr("DATABASE_URL DSN "));
}

}  // namespace
