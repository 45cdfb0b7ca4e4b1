// An empty database beside earlier backups gets no release until the user has decided.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <set>
#include <string>

#include "plan/backup/repository.h"
#include "plan/database/members.h"

namespace database_test {
namespace {

using base::Json;
using testing::HasSubstr;
using testing::IsEmpty;

class FirstRelease : public testing::Test {
  protected:
    static constexpr const char* kEarlier =
        R"({"otherRepositories": [{"name": "lost", "lastBackupAt": "T", "database": "Earlier"}]})";

    void start(const std::string& spec, const std::string& further = "") {
        shop_ = app(R"({"replicas": 0, )" + further +
                        R"("backup": {"encryptionSecretName": "phrase", "s3": {"bucket": "b"}}})",
                    spec);
        seen_ = running(shop_, {{"leader"}});
    }

    plan::Plan planWith(const std::string& report) {
        Json answer = base::parseJson(report).value();
        answer["id"] = plan::repositorySettings(plan::clusterOf(shop_)).id.value_or("");
        seen_.answers["backup/status/shop-backup-s3-0"] = {200, base::dumpJson(answer)};
        return plan::planApp(shop_, seen_);
    }

    // The tiers of the objects that would run the application's code.
    static std::set<std::string> programsIn(const plan::Plan& plan) {
        std::set<std::string> out;
        for (const auto& intent : plan.intents) {
            const auto tier = base::textAt(intent.object, "/metadata/labels/scalableapp.dev~1tier");
            if (base::dumpJson(intent.object.value("spec", Json())).contains("shop:1")) {
                out.insert(tier);
            }
        }
        return out;
    }

    api::ScalableApp shop_;
    plan::Observed seen_;
};

TEST_F(FirstRelease, WaitsForTheSearchAndThenForTheDecision) {
    const std::string programs = R"("workers": [{"name": "mail", "args": ["mail"]}],
        "jobs": [{"name": "purge", "schedule": "@daily", "command": ["purge"]}])";
    for (const auto& [spec, started] :
         {std::pair{"{" + programs + "}", std::set<std::string>{"web", "workers", "jobs"}},
          std::pair{"{" + programs + R"(, "migration": {"command": ["migrate"]}})",
                    std::set<std::string>{"migration"}}}) {
        start(spec);
        EXPECT_THAT(programsIn(plan::planApp(shop_, seen_)), IsEmpty());
        EXPECT_THAT(programsIn(planWith("{}")), IsEmpty());
        EXPECT_EQ(programsIn(planWith(R"({"otherRepositories": []})")), started);

        const auto held = planWith(kEarlier);
        EXPECT_THAT(programsIn(held), IsEmpty());
        EXPECT_EQ(conditionOf(held, "Stalled"), "EarlierRepository");
        EXPECT_THAT(conditionOf(held, "Ready", "message"), HasSubstr("--repository lost"));
        EXPECT_EQ(conditionOf(held, "DatabaseReady", "status"), "True");

        (*find(seen_, "StatefulSet",
               "shop-pg"))["metadata"]["annotations"]["scalableapp.dev/earlier-backups"] = "ignore";
        EXPECT_EQ(programsIn(planWith(kEarlier)), started);
        EXPECT_EQ(programsIn(planWith("{}")), started);
    }
}

TEST_F(FirstRelease, ASearchThatFailsSaysSoAndHowToGoOn) {
    start("{}");
    for (const char* report :
         {R"({"problem": {"reason": "RepositoryUnavailable", "message": "403"}})",
          R"({"otherRepositories": [], "otherRepositoriesError": "403"})"}) {
        const auto held = planWith(report);
        EXPECT_THAT(programsIn(held), IsEmpty());
        EXPECT_THAT(conditionOf(held, "Ready", "message"),
                    testing::AllOf(HasSubstr("403"), HasSubstr("earlier-backups=ignore")));
    }
}

TEST_F(FirstRelease, DoesNotWaitWithDataThatWasChosenOrUsed) {
    const std::set<std::string> web{"web"};
    start("{}", R"("restore": {"from": {"application": "old"}}, )");
    EXPECT_EQ(programsIn(planWith(kEarlier)), web);

    start("{}");
    shop_.createdAt = "2027-02-01T00:00:00Z";
    auto& claim = *find(seen_, "PersistentVolumeClaim", "data-shop-pg-0");
    claim["metadata"]["creationTimestamp"] = "2027-01-01T00:00:00Z";
    EXPECT_EQ(programsIn(planWith(kEarlier)), web);
}

TEST_F(FirstRelease, StillWaitsAfterTheApplicationWasDeletedAndAppliedAgain) {
    const auto annotateClaims = [&](const plan::Plan& plan) {
        for (const auto& patch : plan.annotations) {
            if (patch.kind == "PersistentVolumeClaim") {
                (*find(seen_, patch.kind,
                       patch.name))["metadata"]["annotations"][patch.annotation] = patch.value;
            }
        }
    };
    start("{}");
    annotateClaims(planWith(kEarlier));
    shop_.createdAt = "2027-02-01T00:00:00Z";
    (*find(seen_, "PersistentVolumeClaim", "data-shop-pg-0"))["metadata"]["creationTimestamp"] =
        "2027-01-01T00:00:00Z";
    EXPECT_THAT(programsIn(planWith(kEarlier)), IsEmpty());

    annotateClaims(planWith(R"({"otherRepositories": []})"));
    EXPECT_THAT(programsIn(planWith(kEarlier)), testing::ElementsAre("web"));
}

TEST_F(FirstRelease, AnApplicationThatServesGoesOnAndGetsItsNextRelease) {
    start("{}");
    const auto first = planWith(R"({"otherRepositories": []})");
    seen_.children.push_back(*find(first, "Deployment", "shop-web"));
    shop_.web.image = "shop:2";
    const auto next = planWith(kEarlier);
    ASSERT_NE(find(next, "Deployment", "shop-web"), nullptr);
    EXPECT_THAT(base::dumpJson(*find(next, "Deployment", "shop-web")), HasSubstr("shop:2"));
    EXPECT_THAT(next.removals, IsEmpty());
    EXPECT_EQ(conditionOf(next, "Stalled"), "");
    EXPECT_THAT(base::dumpJson(next.status.at("warnings")), HasSubstr("EarlierRepository"));
}

}  // namespace
}  // namespace database_test
