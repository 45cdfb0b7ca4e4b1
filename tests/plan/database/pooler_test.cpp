// Who connects through the pooler, and from when until when.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "plan/database/bundle.h"
#include "plan/database/members.h"
#include "plan/plan.h"

namespace database_test {
namespace {

using base::Json;

std::string secretOf(const Json& workload, const std::string& variable) {
    for (const auto& one : base::arrayAt(workload, "/spec/template/spec/containers/0/env")) {
        if (one["name"] == variable) {
            return base::textAt(one, "/valueFrom/secretKeyRef/name");
        }
    }
    return "";
}

TEST(Pooler, MigrationsConnectDirectly) {
    const auto objects =
        plan::objectsOf(app(R"({"pooler": {}})", R"({"migration": {"command": ["m"]}})"));
    std::vector<std::string> secrets;
    for (const auto& [object] : objects.intents) {
        if (!secretOf(object, "DATABASE_URL").empty()) {
            secrets.push_back(secretOf(object, "DATABASE_URL"));
            EXPECT_EQ(secretOf(object, "DATABASE_DIRECT_URL"), "shop-database");
        }
    }
    EXPECT_THAT(secrets, testing::ElementsAre("shop-database", "shop-pooler"));
}

TEST(Pooler, ARunningApplicationChangesOverOnceOneIsReadyAndKeepsItUntilItHasLeft) {
    auto shop = app(R"({"replicas": 0, "pooler": {}})");
    shop.remember({{"database", {{"timeline", 3}}}});
    auto seen = running(shop, {{"leader"}});
    auto webSecret = [&] {
        shop.remember(plan::planApp(shop, seen).status);
        const auto plan = plan::planApp(shop, seen);
        return secretOf(*find(plan, "Deployment", "shop-web"), "DATABASE_URL");
    };
    EXPECT_EQ(webSecret(), "shop-database");
    for (const int ready : {1, 0}) {
        (*find(seen, "Deployment", "shop-pooler"))["status"]["readyReplicas"] = ready;
        EXPECT_EQ(webSecret(), "shop-pooler");
    }

    const auto without = app(R"({"replicas": 0})");
    EXPECT_EQ(plan::planApp(without, seen).removals.size(), 5U);
    seen.children.push_back(*base::parseJson(R"({"kind": "Pod",
        "metadata": {"name": "old", "labels": {"scalableapp.dev/tier": "web"}},
        "spec": {"containers": [{"env": [{"valueFrom": {"secretKeyRef": {"name": "shop-pooler"}}}]}]}})"));
    EXPECT_EQ(plan::planApp(without, seen).removals.size(), 0U);
}

TEST(Pooler, PoolsThatTheDatabaseCannotServeAreRefused) {
    EXPECT_THAT(plan::objectsOf(app(R"({"pooler": {"poolSize": 46}})")).refusals,
                testing::ElementsAre(testing::HasSubstr("lower `database.pooler.poolSize` to 45")));
    EXPECT_TRUE(
        plan::objectsOf(
            app(R"({"pooler": {"poolSize": 46}, "parameters": [{"name": "max_connections", "value": "200"}]})"))
            .refusals.empty());
}

TEST(Pooler, TheStatusHasWhatItsPodsFind) {
    const auto shop = app(R"({"replicas": 0, "pooler": {}})");
    auto seen = running(shop, {{"leader"}});
    seen.children.push_back(*base::parseJson(R"({"kind": "Pod",
        "metadata": {"name": "shop-pooler-a", "labels": {"scalableapp.dev/tier": "pooler"}},
        "status": {"phase": "Running", "podIP": "10.0.1.1"}})"));
    const auto polls = plan::pollsOf(shop, seen);
    const auto poll = std::ranges::find(polls, std::string("/findings"), &plan::PodRequest::path);
    ASSERT_NE(poll, polls.end());
    const auto warningsAfter = [&](const char* body, int status = 200) {
        seen.answers[poll->id] = {status, body};
        return base::dumpJson(base::arrayAt(plan::planApp(shop, seen).status, "/warnings"));
    };
    using testing::HasSubstr;
    EXPECT_THAT(warningsAfter("{}", 404), testing::Not(HasSubstr("Poole"))) << "no report";
    EXPECT_THAT(warningsAfter(R"({"hung": false})"), testing::Not(HasSubstr("Poole")));
    EXPECT_THAT(warningsAfter(R"({"hung": true})"), HasSubstr("hangs in shop-pooler-a"));
    EXPECT_THAT(warningsAfter(R"({"replaced": true})"), HasSubstr("hung in shop-pooler-a"));
    EXPECT_THAT(warningsAfter(R"({"cutOff": true})"), HasSubstr("shop-pooler-a cannot reach"));
}

api::ScalableApp withPooler(const std::string& fields) {
    return app(R"({"replicas": 1, "pooler": {)" + fields + "}}");
}

constexpr const char* kNamesTransaction = R"("mode": "Transaction")";

std::string poolOf(const api::ScalableApp& shop, const plan::Observed& seen = {}) {
    const auto plan = plan::planApp(shop, seen);
    const auto settings = plan::bundleSettingsOf(*find(plan, "Deployment", "shop-pooler"));
    EXPECT_EQ(settings.at("mode"), plan.status.at("pooler").at("mode"));
    return base::textAt(settings, "/mode") + " " + settings.at("poolSize").dump();
}

TEST(Pooler, ANewOneKeepsSessionsAndSharesWhatTheDatabaseCanSpare) {
    EXPECT_EQ(poolOf(withPooler("")), "Session 40");
    EXPECT_EQ(poolOf(withPooler(R"("replicas": 5)")), "Session 16");
    EXPECT_EQ(poolOf(withPooler(R"("poolSize": 7)")), "Session 7");
    EXPECT_EQ(
        poolOf(
            app(R"({"pooler": {}, "parameters": [{"name": "max_connections", "value": "500"}]})")),
        "Session 200");
    EXPECT_EQ(poolOf(withPooler(kNamesTransaction)), "Transaction 20");
    EXPECT_EQ(poolOf(app(R"({"pooler": {}, "sharding": {"logicalShards": 2}})")), "Transaction 20");
}

TEST(Pooler, OneFromBeforeTheNewDefaultKeepsItsModeWhenTheSpecLosesIt) {
    auto seen = running(withPooler(kNamesTransaction), {{"leader"}, {"sync_standby"}});
    auto shop = withPooler("");
    EXPECT_EQ(poolOf(shop, seen), "Session 40") << "a new one follows its spec";

    auto& deployment = *find(seen, "Deployment", "shop-pooler");
    deployment["metadata"]["annotations"].erase("scalableapp.dev/default-mode");
    const auto before = deployment["spec"]["template"];
    for (int plans = 0; plans < 2; ++plans) {
        EXPECT_EQ(poolOf(shop, seen), "Transaction 20");
        const auto plan = plan::planApp(shop, seen);
        deployment = *find(plan, "Deployment", "shop-pooler");
        EXPECT_EQ(deployment["spec"]["template"], before);
        shop.remember(plan.status);
        EXPECT_EQ(shop.database->pooler->mode, "Transaction") << "for other tiers and the plugin";
    }
    EXPECT_EQ(poolOf(withPooler(R"("mode": "Session")"), seen), "Session 40");
}

TEST(Pooler, TheStatusNamesErasedStateAndTheSettingOfADriverThatLosesStatements) {
    const auto warningsWith = [](const char* fields, const char* tags) {
        const auto shop = withPooler(fields);
        const auto seen = running(shop, {{"leader"}, {"sync_standby", {.tags = tags}}});
        return base::dumpJson(base::arrayAt(plan::planApp(shop, seen).status, "/warnings"));
    };
    using testing::HasSubstr;
    const auto* lost = R"({"lostStatements": true})";
    const auto* erased = R"({"sessionState": ["LISTEN", "SET role"]})";
    EXPECT_THAT(warningsWith(kNamesTransaction, lost),
                testing::AllOf(HasSubstr("does not exist"), HasSubstr("binary_parameters=yes")));
    EXPECT_THAT(warningsWith(kNamesTransaction, erased),
                testing::AllOf(HasSubstr("PooledSessionState"), HasSubstr("(LISTEN, SET role)"),
                               HasSubstr("mode: Session")));
    const auto none = testing::Not(HasSubstr("PooledSessionState"));
    EXPECT_THAT(warningsWith(kNamesTransaction, "{}"), none);
    EXPECT_THAT(warningsWith("", lost), none);
    EXPECT_THAT(warningsWith("", erased), none);
}

TEST(Pooler, OneThatEveryProcessBypassesGetsAWarning) {
    const auto isUnused = [](const std::string& spec) {
        const auto shop = app(R"({"replicas": 0, "pooler": {}})", spec);
        const auto status = plan::planApp(shop, running(shop, {{"leader"}})).status;
        return base::dumpJson(base::arrayAt(status, "/warnings")).contains("PoolerUnused");
    };
    const auto env = [](const std::string& secret, const std::string& key = "host") {
        return R"("env": [{"name": "DB", "valueFrom": {"secretKeyRef": {"name": ")" + secret +
               R"(", "key": ")" + key + R"("}}}])";
    };
    const auto worker = [](const std::string& fields) {
        return R"("workers": [{"name": "a", "replicas": 1, )" + fields + "}]";
    };
    EXPECT_TRUE(isUnused("{" + env("shop-database") + "}"));
    EXPECT_TRUE(isUnused(R"({"envFrom": [{"secretRef": {"name": "shop-database"}}]})"));
    EXPECT_FALSE(isUnused("{}"));
    EXPECT_FALSE(isUnused(R"({"env": [{"name": "DIRECT_URL",
        "valueFrom": {"secretKeyRef": {"name": "shop-database", "key": "uri"}}}]})"));
    EXPECT_FALSE(isUnused("{" + env("shop-pooler") + "}"));
    EXPECT_FALSE(isUnused("{" + env("shop-database", "port") + "}"));
    EXPECT_FALSE(isUnused("{" + worker(env("shop-database")) + "}")) << "the web pods use it";
    EXPECT_FALSE(isUnused("{" + env("shop-database") + "," + worker(env("shop-pooler")) + "}"));
}

TEST(Pooler, ANewBundleDoesNotRestartIt) {
    const auto shop = app(R"({"replicas": 0, "pooler": {}})");
    auto seen = running(shop, {{"leader"}});
    (*find(seen, "StatefulSet",
           "shop-pg"))["spec"]["template"]["spec"]["initContainers"][0]["image"] = "newer";
    const auto plan = plan::planApp(shop, seen);
    EXPECT_EQ(find(plan, "Deployment", "shop-pooler")->at("spec").at("template"),
              (*find(seen, "Deployment", "shop-pooler"))["spec"]["template"]);
    EXPECT_THAT(conditionOf(plan, "RestartPending", "message"),
                testing::HasSubstr("--tier pooler"));
}

TEST(Pooler, ANewOneHasAPasswordOfItsOwnAndAnOldOneKeepsThatOfTheDatabase) {
    const auto shop = app(R"({"replicas": 0, "pooler": {}})");
    auto password = [&](const plan::Observed& seen) {
        for (const auto& secret : plan::planApp(shop, seen).secrets) {
            if (base::textAt(secret.object, "/metadata/name") == "shop-pooler") {
                return base::textAt(secret.object, "/stringData/password");
            }
        }
        return std::string();
    };
    EXPECT_EQ(password({}), "${password:pooler}");
    auto seen = running(shop, {{"leader"}});
    (*find(seen, "Pod", podName(0)))["events"] =
        Json::array({{{"message", R"(secret "shop-pooler" not found)"}}});
    EXPECT_EQ(password(seen), "${password:pooler}");
    (*find(seen, "Deployment", "shop-pooler"))["metadata"].erase("annotations");
    EXPECT_EQ(password(seen), "${password:database}");
}

}  // namespace
}  // namespace database_test
