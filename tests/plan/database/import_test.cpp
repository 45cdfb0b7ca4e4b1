// The application stays with a database elsewhere until the primary reports that it has everything.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "plan/database/members.h"
#include "plan/plan.h"

namespace {

using namespace database_test;
using base::Json;
using base::textAt;
using testing::HasSubstr;
using testing::IsEmpty;

std::string secretOf(const plan::Plan& plan, const std::string& variable) {
    for (const auto& one : base::arrayAt(*find(plan, "Deployment", "shop-web"),
                                         "/spec/template/spec/containers/0/env")) {
        if (textAt(one, "/name") == variable) {
            return textAt(one, "/valueFrom/secretKeyRef/name");
        }
    }
    return "";
}

TEST(ExternalDatabase, IsBoundWithoutPodsOrSecrets) {
    const auto plan = plan::planApp(
        app(R"({"external":{"secretName":"rds","readOnlySecretName":"replica"}})"), {});
    EXPECT_EQ(secretOf(plan, "DATABASE_URL"), "rds");
    EXPECT_EQ(secretOf(plan, "DATABASE_RO_URL"), "replica");
    EXPECT_EQ(find(plan, "StatefulSet", "shop-pg"), nullptr);
    EXPECT_THAT(plan.secrets, IsEmpty());
    EXPECT_THAT(database_test::conditionOf(plan, "DatabaseBound", "message"),
                HasSubstr("not checked"));
}

class Import : public testing::Test {
  protected:
    plan::Plan reconcile(const std::string& tag) {
        auto seen = running(spec_, {{"leader", {.tags = R"({"import":)" + tag + "}"}}});
        auto& annotations = (*find(seen, "StatefulSet", "shop-pg"))["metadata"]["annotations"];
        annotations["scalableapp.dev/import-request"] = request_;
        annotations.update(furtherAnnotations_);
        if (tag == "null") {
            seen.answers.clear();
        }
        auto plan = plan::planApp(spec_, seen);
        spec_.remember(plan.status);
        for (const auto& annotation : plan.annotations) {
            request_ = annotation.kind == "StatefulSet" ? annotation.value : request_;
        }
        return plan;
    }

    static std::string requestSent(const plan::Plan& plan) {
        return textAt(*base::parseJson(textAt(settingsSent(plan), "/scalableapp")),
                      "/import/request");
    }

    api::ScalableApp spec_ = app(R"({"replicas":0,"import":{"secretName":"rds"}})");
    std::string request_;
    Json furtherAnnotations_ = Json::object();  // of the members' StatefulSet
};

TEST_F(Import, SwitchesTheBindingOnlyAfterTheCutover) {
    const std::string following = R"({"step":"Following","lagMiB":4,"slot":"s"})";
    auto plan = reconcile(following);
    EXPECT_EQ(secretOf(plan, "DATABASE_URL"), "rds");
    EXPECT_THAT(database_test::conditionOf(plan, "DatabaseImported", "message"),
                HasSubstr("at least 4 MiB"));

    request_ = "Cutover 1";
    EXPECT_EQ(requestSent(reconcile(following)), "") << "before it is recorded";
    plan = reconcile(following);
    EXPECT_EQ(requestSent(plan), "Cutover 1");
    EXPECT_EQ(secretOf(plan, "DATABASE_URL"), "rds");

    plan = reconcile(R"({"step":"Done","request":"Cutover 1"})");
    EXPECT_EQ(textAt(plan.status, "/operations/0/step"), "Succeeded");
    reconcile("null");
    EXPECT_EQ(secretOf(reconcile("null"), "DATABASE_URL"), "shop-database") << "in a failover";
    EXPECT_EQ(request_, "");
}

TEST_F(Import, MembersOfThePreviousReleaseMayCancelButNotCutOver) {
    const std::string following = R"({"step":"Following","slot":"s"})";
    furtherAnnotations_["scalableapp.dev/template-hash"] = "0.8.0/earlier";
    request_ = "Cutover 1";
    reconcile(following);
    const auto plan = reconcile(following);
    EXPECT_EQ(textAt(plan.status, "/operations/0/step"), "Failed");
    EXPECT_THAT(textAt(plan.status, "/operations/0/message"), HasSubstr("--tier database"));
    EXPECT_EQ(requestSent(plan), "");

    request_ = "CancelImport 2";
    reconcile(following);
    EXPECT_THAT(requestSent(reconcile(following)), testing::EndsWith(" 2"));
}

TEST_F(Import, ARefusedCutoverIsNotRepeated) {
    request_ = "Cutover 1";
    const std::string refused = R"({"step":"Following","request":"Cutover 1","refusal":"behind"})";
    reconcile(refused);
    reconcile(refused);
    const auto plan = reconcile(refused);
    EXPECT_EQ(textAt(plan.status, "/operations/0/step"), "Failed");
    EXPECT_EQ(textAt(plan.status, "/operations/0/message"), "behind");
    EXPECT_EQ(requestSent(plan), "");
    EXPECT_EQ(secretOf(plan, "DATABASE_URL"), "rds");
}

TEST(ImportWithTwoLogins, GivesTheMembersBoth) {
    const auto plan = plan::planApp(
        app(R"({"import":{"secretName":"rds","replicationSecretName":"admin"}})"), {});
    Json secrets = Json::object();
    for (const auto& volume :
         base::arrayAt(*find(plan, "StatefulSet", "shop-pg"), "/spec/template/spec/volumes")) {
        secrets[textAt(volume, "/name")] = textAt(volume, "/secret/secretName");
    }
    EXPECT_EQ(textAt(secrets, "/secret-import"), "admin");
    EXPECT_EQ(textAt(secrets, "/secret-import-login"), "rds");
}

TEST(ImportWithTwoLogins, RestartsMembersOnlyIfTheyMountAnotherLogin) {
    auto loginAfter = [](const char* before) {
        const auto plan =
            plan::planApp(app(R"({"import":{"secretName":"rds","replicationSecretName":"admin"}})"),
                          running(app(before), {{"leader"}}));
        for (const auto& volume :
             base::arrayAt(*find(plan, "StatefulSet", "shop-pg"), "/spec/template/spec/volumes")) {
            if (textAt(volume, "/name") == "secret-import-login") {
                return textAt(volume, "/secret/secretName");
            }
        }
        return std::string();
    };
    // 0.8 mounted only the Secret for replication.
    EXPECT_EQ(loginAfter(R"({"import":{"secretName":"admin"}})"), "");
    EXPECT_EQ(loginAfter(R"({"import":{"secretName":"old","replicationSecretName":"admin"}})"),
              "rds");
}

TEST_F(Import, ShowsItsEstimate) {
    const auto plan = reconcile(R"({"step":"Copying","estimate":"about 9 min"})");
    EXPECT_THAT(database_test::conditionOf(plan, "DatabaseImported", "message"),
                HasSubstr("tables are copied; about 9 min"));
}

TEST_F(Import, NamesWhatBlocksIt) {
    const auto plan = reconcile(R"({"step":"Checking","problem":"public.notes has no key"})");
    EXPECT_EQ(database_test::conditionOf(plan, "DatabaseImported"), "ImportBlocked");
    EXPECT_EQ(database_test::conditionOf(plan, "DatabaseImported", "message"),
              "public.notes has no key");
}

}  // namespace
