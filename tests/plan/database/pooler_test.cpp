// Who connects through the pooler, and from when until when.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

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
    EXPECT_THAT(warningsAfter(R"({"advisoryLocks": true})"), HasSubstr("mode: Session"));
    EXPECT_THAT(warningsAfter(R"({"listen": true})"), HasSubstr("used LISTEN"));
}

api::ScalableApp withPooler(const std::string& fields) {
    return app(R"({"replicas": 1, "pooler": {)" + fields + "}}");
}

constexpr const char* kUnprotected = R"("statementProtection": "Disabled")";

TEST(Pooler, ProtectsStatementsUnlessItAlreadyRunsWithout) {
    const auto runningWith = [](const char* fields) {
        return running(withPooler(fields), {{"leader"}, {"sync_standby"}});
    };
    const auto templateOf = [](const char* fields, const plan::Observed& seen) {
        const auto plan = plan::planApp(withPooler(fields), seen);
        return base::dumpJson(find(plan, "Deployment", "shop-pooler")->at("spec").at("template"));
    };
    const auto protects = testing::HasSubstr("protectsStatements");
    const auto* session = R"("mode": "Session")";
    EXPECT_THAT(templateOf("", {}), protects);
    EXPECT_THAT(templateOf(R"("poolSize": 5)", runningWith("")), protects);
    EXPECT_THAT(templateOf("", runningWith(session)), protects);
    EXPECT_THAT(templateOf(session, runningWith("")), testing::Not(protects));
    EXPECT_THAT(templateOf(kUnprotected, runningWith("")), testing::Not(protects));

    auto earlier = runningWith(kUnprotected);
    auto& deployment = *find(earlier, "Deployment", "shop-pooler");
    EXPECT_EQ(templateOf("", earlier), base::dumpJson(deployment["spec"]["template"]));
    EXPECT_THAT(templateOf(R"("statementProtection": "Enabled")", earlier), protects);
    EXPECT_THAT(templateOf(R"("poolSize": 5)", earlier), testing::Not(protects));
    deployment["metadata"]["annotations"]["scalableapp.dev/restart-requested"] = "now";
    EXPECT_THAT(templateOf("", earlier), testing::Not(protects));
}

TEST(Pooler, ItsProtectionCountsWhenThePodsConfirmIt) {
    const auto shop = withPooler("");
    auto seen = running(shop, {{"leader"}, {"sync_standby"}});
    for (const char* name : {"shop-pooler-a", "shop-pooler-b"}) {
        seen.children.push_back(
            {{"kind", "Pod"},
             {"metadata", {{"name", name}, {"labels", {{"scalableapp.dev/tier", "pooler"}}}}},
             {"status", {{"phase", "Running"}, {"podIP", "10.0.1.1"}}}});
    }
    auto polls = plan::pollsOf(shop, seen);
    std::erase_if(polls, [](const auto& poll) { return poll.path != "/findings"; });
    const auto afterAnswer = [&](size_t pod, const char* body) {
        seen.answers[polls.at(pod).id] = {200, body};
        const auto status = plan::planApp(shop, seen).status;
        const auto warnings = base::dumpJson(base::arrayAt(status, "/warnings"));
        return base::textAt(status, "/pooler/statementProtection") +
               (warnings.find("restart shop --tier pooler") == std::string::npos ? ""
                                                                                 : ", restart");
    };
    EXPECT_EQ(afterAnswer(0, R"({"protectsStatements": null})"), "Unconfirmed");
    EXPECT_EQ(afterAnswer(0, R"({"protectsStatements": true})"), "Enabled");
    EXPECT_EQ(afterAnswer(1, R"({"protectsStatements": false})"), "Disabled, restart");
    EXPECT_EQ(afterAnswer(1, R"({"protectsStatements": true})"), "Enabled");
}

TEST(Pooler, TheStatusNamesTheSettingOfADriverThatLosesStatements) {
    const auto warningsWith = [](const char* fields, const char* tags) {
        const auto shop = withPooler(fields);
        const auto seen = running(shop, {{"leader"}, {"sync_standby", {.tags = tags}}});
        return base::dumpJson(base::arrayAt(plan::planApp(shop, seen).status, "/warnings"));
    };
    using testing::HasSubstr;
    const auto* lost = R"({"lostStatements": true})";
    EXPECT_THAT(warningsWith("", lost),
                testing::AllOf(HasSubstr("does not exist"), HasSubstr("binary_parameters=yes")));
    EXPECT_THAT(warningsWith(kUnprotected, lost), HasSubstr("statementProtection: Enabled"));
    EXPECT_THAT(warningsWith(kUnprotected, "{}"), testing::Not(HasSubstr("statement")));
    EXPECT_THAT(warningsWith(R"("mode": "Session")", lost), testing::Not(HasSubstr("statement")));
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
