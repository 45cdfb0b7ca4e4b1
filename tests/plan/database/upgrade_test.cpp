// A major upgrade touches the members only after its check, and its way back stays until confirmed.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "plan/database/members.h"
#include "plan/plan.h"

namespace {

using namespace database_test;
using base::Json;
using base::textAt;
using testing::HasSubstr;
using testing::Not;

std::string specOf(int image, int upgradeTo) {
    return R"({"backup":{},"image":"postgres:)" + std::to_string(image) + "\"" +
           (upgradeTo == 0 ? "" : R"(,"upgradeTo":)" + std::to_string(upgradeTo)) + "}";
}

// The operator has no state of its own between two reconciles.
class Upgrade : public testing::Test {
  protected:
    void reconcile() {
        auto members = members_;
        for (auto& member : members) {
            member.condition.tags = tags_;
        }
        auto seen =
            running(app(membersHaveDefaultImage_ ? R"({"backup":{}})" : specOf(runs_, 0)), members);
        seen.children.insert(seen.children.end(), jobs_.begin(), jobs_.end());
        auto spec = app(spec_);
        spec.remember(last_.status);
        spec.status.backup.edit().last.edit().databaseBytes = int64_t{100} << 30;
        last_ = plan::planApp(spec, seen);
        for (const auto& intent : last_.intents) {
            if (textAt(intent.object, "/kind") == "Job") {
                jobs_.push_back(intent.object);
            }
        }
    }

    void settle() {
        for (int i = 0; i < 4; ++i) {
            reconcile();
        }
    }

    void endJob(const char* how) {
        jobs_.back()["status"]["conditions"] = Json::array({{{"type", how}, {"status", "True"}}});
        settle();
    }

    // The step, the members' image and their number.
    std::string state() const {
        const auto& members = *find(last_, "StatefulSet", "shop-pg");
        return textAt(last_.status, "/operations/0/step") + " " +
               textAt(members, "/spec/template/spec/containers/0/image") + " " +
               members["spec"]["replicas"].dump();
    }

    std::string duties() const { return textAt(settingsSent(last_), "/scalableapp"); }

    int runs_ = 15;
    bool membersHaveDefaultImage_ = false;
    std::string tags_ = R"({"major":15})";
    std::string spec_ = specOf(17, 17);
    std::vector<Member> members_{{"leader"}, {"sync_standby"}, {"replica"}};
    std::vector<Json> jobs_;
    plan::Plan last_;
};

TEST_F(Upgrade, StopsTheMembersOneByOneAfterTheCheck) {
    settle();
    EXPECT_EQ(state(), "Checking postgres:15 3");
    ASSERT_EQ(jobs_.size(), 1U);
    EXPECT_THAT(jobs_[0].dump(), Not(HasSubstr("data-shop-pg-0")));
    endJob("Complete");
    EXPECT_EQ(state(), "Shrinking postgres:15 2");
    EXPECT_EQ(settingsSent(last_)["synchronous_mode_strict"], false);
    members_.resize(1);
    settle();
    EXPECT_EQ(state(), "Stopping postgres:15 0");
    EXPECT_EQ(jobs_.size(), 1U) << "while a member has the volume";
    members_.clear();
    settle();
    EXPECT_EQ(state(), "Upgrading postgres:15 0");
    ASSERT_EQ(jobs_.size(), 2U);
    endJob("Complete");
    EXPECT_EQ(state(), "Succeeded postgres:17 3");
    EXPECT_EQ(last_.status["database"]["keptMajorVersion"], 15);

    runs_ = 17;
    spec_ = specOf(15, 15);
    settle();
    EXPECT_THAT(state(), HasSubstr("Checking")) << "the way back, although no member has started";
    endJob("Complete");
    EXPECT_EQ(state(), "Upgrading postgres:17 0");
}

TEST_F(Upgrade, SaysItsTimeAndSpaceBeforeTheDatabaseStops) {
    settle();
    EXPECT_THAT(database_test::conditionOf(last_, "DatabaseReady", "message"),
                HasSubstr("needs 101 GiB more, and the database will be down for about 15 min"));
}

TEST_F(Upgrade, AFailureLeavesTheOldVersionAndIsNotRepeated) {
    settle();
    endJob("Failed");
    EXPECT_EQ(state(), "Failed postgres:15 3");
    last_.status.erase("operations");  // as after a switchover
    settle();
    EXPECT_EQ(jobs_.size(), 1U);
    EXPECT_EQ(conditionOf(last_, "Ready"), "UpgradeFailed");
}

TEST_F(Upgrade, NoMemberStartsWhileAPodOfItsJobHasTheVolume) {
    settle();
    endJob("Complete");
    members_.resize(1);
    settle();
    members_.clear();
    settle();
    Json pod = jobs_.back()["spec"]["template"];
    pod.update({{"kind", "Pod"}, {"status", {{"phase", "Running"}}}});
    jobs_.insert(jobs_.begin(), pod);
    endJob("Failed");
    EXPECT_THAT(state(), testing::EndsWith(" 0"));
    jobs_.front()["status"]["phase"] = "Failed";
    settle();
    EXPECT_THAT(state(), testing::EndsWith(" 3"));
}

TEST_F(Upgrade, TheOldVersionReturnsIfTheSwitchNeverStarts) {
    settle();
    endJob("Complete");
    members_.resize(1);
    settle();
    members_.clear();
    settle();
    jobs_.back()["metadata"]["creationTimestamp"] = "2020-01-01T00:00:00Z";
    jobs_.back()["status"]["failed"] = 1;
    settle();
    EXPECT_EQ(state(), "Upgrading postgres:15 0") << "an earlier pod may have switched the data";

    jobs_.back().erase("status");
    Json pod = jobs_.back()["spec"]["template"];
    pod["kind"] = "Pod";
    pod["status"]["phase"] = "Running";
    pod["metadata"]["ownerReferences"][0] = {{"name", jobs_.back()["metadata"]["name"]},
                                             {"controller", true}};
    jobs_.push_back(pod);
    settle();
    EXPECT_EQ(state(), "Upgrading postgres:15 0");

    jobs_.back()["status"]["phase"] = "Pending";
    settle();
    EXPECT_THAT(textAt(last_.status, "/operations/0/message"), HasSubstr("after 15 minutes"));
    jobs_.clear();
    settle();
    EXPECT_EQ(state(), "Failed postgres:15 3");
}

TEST_F(Upgrade, ALowerVersionIsRefusedBeforeAnythingIsTouched) {
    spec_ = specOf(14, 14);
    settle();
    EXPECT_EQ(state(), " postgres:15 3");
    EXPECT_TRUE(jobs_.empty());
    EXPECT_THAT(conditionOf(last_, "Ready", "message"), HasSubstr("cannot be downgraded"));
}

TEST_F(Upgrade, OnlyRemovingTheFieldAloneDeletesTheWayBack) {
    runs_ = 17;
    tags_ = R"({"major":17,"keptMajor":15})";
    for (const auto& spec : {specOf(17, 17), specOf(15, 0), specOf(18, 18)}) {
        spec_ = spec;
        settle();
        EXPECT_THAT(duties(), Not(HasSubstr("confirmedMajor"))) << spec;
    }
    EXPECT_EQ(conditionOf(last_, "Ready"), "UpgradeRefused");
    spec_ = specOf(17, 0);
    settle();
    EXPECT_THAT(duties(), HasSubstr(R"("confirmedMajor":17)"));
}

TEST_F(Upgrade, ToTheDefaultImageNeedsOnlyTheField) {
    spec_ = R"({"backup":{}})";
    settle();
    EXPECT_EQ(state(), " postgres:15 3");
    EXPECT_EQ(last_.status["database"]["keptImage"], "postgres:15");
    EXPECT_THAT(last_.status["warnings"].dump(), HasSubstr("set `database.upgradeTo` to 18"));
    spec_ = R"({"backup":{},"upgradeTo":18})";
    settle();
    EXPECT_EQ(state(), "Checking postgres:15 3");
    EXPECT_THAT(jobs_.at(0).dump(), HasSubstr(api::kPostgresImage));
}

TEST_F(Upgrade, ToAnEarlierMajorVersionWithADefaultNeedsOnlyTheField) {
    spec_ = R"({"backup":{},"upgradeTo":17})";
    settle();
    EXPECT_EQ(state(), "Checking postgres:15 3");
    EXPECT_THAT(jobs_.at(0).dump(), HasSubstr(api::kPostgres17Image));
}

TEST_F(Upgrade, ARevertToTheDefaultImageKeepsTheMembersAndTheWayBack) {
    runs_ = 19;
    tags_ = R"({"major":19,"keptMajor":18})";
    spec_ = R"({"backup":{}})";
    settle();
    EXPECT_EQ(state(), " postgres:19 3");
    EXPECT_THAT(duties(), Not(HasSubstr("confirmedMajor")));
    EXPECT_THAT(last_.status["warnings"].dump(), HasSubstr("to go back"));
}

TEST_F(Upgrade, ARevertKeepsTheWayBackAlsoIfTheNewVersionIsTheDefault) {
    runs_ = 18;
    tags_ = R"({"major":18,"keptMajor":17})";
    spec_ = R"({"backup":{}})";
    membersHaveDefaultImage_ = true;
    settle();
    EXPECT_THAT(duties(), Not(HasSubstr("confirmedMajor")));
    EXPECT_THAT(last_.status["warnings"].dump(), HasSubstr("UpgradeNotConfirmed"));
    spec_ = Json{{"backup", Json::object()}, {"image", api::kPostgresImage}}.dump();
    settle();
    EXPECT_THAT(duties(), HasSubstr("confirmedMajor"));
}

// A single member that has run on `image` while that was the default.
class DefaultPostgres : public testing::Test {
  protected:
    void runs(const std::string& image, const std::string& tags) {
        auto before = app(R"({"replicas":0})");
        before.database->image = image;
        Member leader{"leader"};
        leader.condition.tags = tags;
        seen_ = running(before, {leader});
        for (auto& child : seen_.children) {
            if (child["kind"] == "Pod") {
                child["spec"]["containers"][0]["image"] = image;
            }
        }
    }

    void stops() {
        seen_.answers.clear();
        std::erase_if(seen_.children, [](const Json& child) { return child["kind"] == "Pod"; });
    }

    bool isKept(const api::ScalableApp& spec) const {
        return plan::planApp(spec, seen_).status["database"].contains("keptImage");
    }

    plan::Observed seen_;
};

TEST_F(DefaultPostgres, OnAnotherSystemWaitsOnlyIfTheIndexesDependOnItsLibraries) {
    runs("postgres:18-bookworm", R"({"major":18,"collation":{"uses":["icu"]}})");
    EXPECT_TRUE(isKept(app(R"({"replicas":0})")));
    EXPECT_FALSE(isKept(app(R"({"replicas":0,"collationChange":"Reindex"})")));
    runs("postgres:18-bookworm", R"({"major":18,"collation":{"uses":["C.UTF-8"]}})");
    EXPECT_FALSE(isKept(app(R"({"replicas":0})")));
}

TEST_F(DefaultPostgres, OnAnotherSystemDoesNotWithdrawAnUpgradeWhenTheMembersHaveStopped) {
    runs("postgres:16.9-bookworm", R"({"major":16,"collation":{"uses":[]}})");
    stops();
    auto spec = app(R"({"replicas":0,"backup":{},"upgradeTo":18})");
    spec.status.database.edit().majorVersion = 16;
    EXPECT_FALSE(isKept(spec));
}

TEST_F(DefaultPostgres, WaitsAlsoIfNoMemberHasBeenReadyUnderThisOperator) {
    runs("postgres:16.9", R"({"major":16})");
    stops();
    auto spec = app(R"({"replicas":0})");
    EXPECT_FALSE(isKept(spec)) << "that image may never have started";
    spec.status.database.edit().timeline = 1;
    EXPECT_TRUE(isKept(spec));
}

TEST_F(DefaultPostgres, WithADateForATagIsNoMajorVersion) {
    runs("images.example/postgres17:26.10", R"({"major":17})");
    auto spec = app(R"({"replicas":0})");
    spec.database->image = "images.example/postgres17:27.01";
    EXPECT_FALSE(isKept(spec));
}

}  // namespace
