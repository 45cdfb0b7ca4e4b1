// The list of releases, and what `release rollback` makes of its record.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "cli/release/history_commands.h"
#include "cli/release/settings_rollback.h"
#include "plan/objects.h"
#include "plan/release_record.h"

namespace release_history_test {
namespace {

using base::Json;
using base::textAt;
using testing::AllOf;
using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;

class ReleaseHistory : public testing::Test {
  protected:
    api::ScalableApp parsed() const { return api::parseScalableApp(resource_).value(); }

    // Plans, and writes the status and the record.
    plan::Plan reconcile() {
        auto out = plan::planApp(parsed(), seen_);
        resource_["status"] = out.status;
        for (const auto& patch : out.annotations) {
            if (patch.annotation == plan::kReleasesAnnotation) {
                record_ = patch.value;
            }
        }
        storeRecord();
        for (const auto& event : out.events) {
            events_.push_back(event.reason + " " + event.note);
        }
        return out;
    }

    void storeRecord() {
        if (auto* web = plan_test::find(seen_, "Deployment", "shop-web");
            web != nullptr && !record_.empty()) {
            (*web)["metadata"]["annotations"][plan::kReleasesAnnotation] = record_;
        }
    }

    void rollOut(int readyPods = -1) {
        seen_ = plan_test::seenAfter(parsed(), readyPods);
        storeRecord();
        reconcile();
    }

    void edit(const std::string& patch) {
        resource_["spec"].merge_patch(base::parseJson(patch).value());
        reconcile();
    }

    void release(const std::string& patch, int readyPods = -1) {
        edit(patch);
        rollOut(readyPods);
    }

    base::Result<cli::SettingsRollback> rollback(int64_t number = 0) {
        return cli::planRollback(
            resource_, plan::recordedReleases({plan_test::find(seen_, "Deployment", "shop-web")}),
            number);
    }

    void carryOut(const cli::SettingsRollback& rollback) {
        resource_ = resource_.patch(rollback.patch);
        release("{}");
    }

    Json entries() const { return base::arrayAt(resource_, "/status/web/releases"); }

    std::vector<std::string> outcomes() const {
        std::vector<std::string> out;
        for (const auto& entry : entries()) {
            out.push_back(base::dumpJson(entry["number"]) + " " + textAt(entry, "/outcome"));
        }
        return out;
    }

    Json resource_ =
        base::parseJson(R"({"apiVersion":"scalableapp.dev/v1alpha1","kind":"ScalableApp",
        "metadata":{"name":"shop","namespace":"ns","uid":"app-uid","generation":1},
        "spec":{"web":{"image":"shop:1"}}})")
            .value();
    plan::Observed seen_{.children = {}, .now = plan_test::clockStart()};
    std::string record_;
    std::vector<std::string> events_;
};

TEST_F(ReleaseHistory, NamesWhatChangedAndNeverItsValue) {
    release("{}");
    edit(R"({"web":{"env":[{"name":"TOKEN","value":"hunter2"}]}})");
    EXPECT_THAT(outcomes(), ElementsAre("1 Released", "2 RollingOut"));
    reconcile();
    EXPECT_THAT(outcomes(), ElementsAre("1 Released", "2 RollingOut")) << "the old pods still run";
    rollOut();
    EXPECT_THAT(outcomes(), ElementsAre("1 Released", "2 Released"));
    EXPECT_THAT(events_, AllOf(Contains("ReleaseStarted web: release 2 changes web.env.TOKEN"),
                               Contains("Released web: release 2 has changed web.env.TOKEN")));
    EXPECT_THAT(cli::releasesTable(resource_), HasSubstr("Released  web.env.TOKEN"));
    EXPECT_THAT(base::dumpJson(resource_["status"]), Not(HasSubstr("hunter2")));
}

TEST_F(ReleaseHistory, ScalingIsNoReleaseAndASteadyApplicationCausesNoWrite) {
    release("{}");
    release(R"({"web":{"replicas":3}})");
    EXPECT_THAT(outcomes(), ElementsAre("1 Released"));
    const Json status = resource_["status"];
    seen_.now += std::chrono::hours(1);
    EXPECT_THAT(reconcile().annotations, IsEmpty());
    EXPECT_EQ(resource_["status"], status);
}

TEST_F(ReleaseHistory, APausedApplicationDoesNotCountUp) {
    rollOut();
    plan_test::find(seen_, "Deployment")->at("metadata").erase("annotations");
    record_.clear();
    edit(R"({"management":"Observe"})");
    reconcile();
    EXPECT_EQ(entries().size(), 1U);
}

TEST_F(ReleaseHistory, RollbackUndoesASettingAndKeepsTheImage) {
    release("{}");
    release(R"({"web":{"image":"shop:2"}})");
    const Json good = resource_["spec"];
    release(R"({"web":{"env":[{"name":"BAD","value":"1"}]}})");
    const auto back = rollback().value();
    EXPECT_EQ(back.number, 2);
    EXPECT_THAT(back.changes, ElementsAre("web.env.BAD"));
    carryOut(back);
    EXPECT_EQ(resource_["spec"], good);
    EXPECT_THAT(outcomes(), ElementsAre("1 Released", "2 Released", "3 RolledBack", "4 Released"));
    EXPECT_EQ(entries().back()["returnsTo"], 2);
    EXPECT_EQ(rollback().value().number, 1) << "never back to what was rolled back";
}

TEST_F(ReleaseHistory, RollbackRestoresEveryKindOfSettingOfWebAndWorkers) {
    release(R"({"env":[{"name":"POD","valueFrom":{"fieldRef":{"fieldPath":"metadata.name"}}},
                       {"name":"EMPTY","value":""}],
        "envFrom":[{"prefix":"A_","secretRef":{"name":"a"}}],
        "web":{"args":["-v"],"env":[{"name":"K","valueFrom":{"secretKeyRef":{"name":"s","key":"k"}}}]},
        "workers":[{"name":"a","command":["a"]},{"name":"b","image":"b:1","args":["1"]}]})");
    Json first = resource_["spec"];
    release(R"({"env":null,"envFrom":[{"configMapRef":{"name":"c"}}],
        "web":{"image":"shop:2","args":null,"command":["x"],"env":null},
        "workers":[{"name":"b","image":"b:2","envFrom":[{"secretRef":{"name":"z"}}]},
                   {"name":"a","command":["a2"]}]})");
    const auto back = rollback(1).value();
    EXPECT_THAT(back.changes, AllOf(Contains("web.image: shop:2 -> shop:1"),
                                    Contains("workers.b.image: b:2 -> b:1"), Contains("env.POD")));
    carryOut(back);
    std::swap(first["workers"][0], first["workers"][1]);
    EXPECT_TRUE(base::sameJson(resource_["spec"], first)) << base::dumpJson(resource_["spec"]);
}

TEST_F(ReleaseHistory, RollbackLeavesANewWorkerAndSaysSo) {
    release("{}");
    release(R"({"web":{"image":"shop:2"},"workers":[{"name":"mail","command":["m"]}]})");
    EXPECT_EQ(entries().back()["changes"], (Json{"web.image", "workers.mail"}));
    const auto back = rollback().value();
    EXPECT_THAT(back.notes, ElementsAre(HasSubstr("workers.mail")));
    carryOut(back);
    EXPECT_EQ(textAt(resource_, "/spec/workers/0/command/0"), "m");
}

TEST_F(ReleaseHistory, RollbackSkipsReleasesThatNeverServed) {
    release("{}");
    release(R"({"web":{"image":"shop:2"}})", 0);
    release(R"({"web":{"image":"shop:3"}})", 0);
    EXPECT_THAT(outcomes(), ElementsAre("1 Released", "2 Superseded", "3 RollingOut"));
    EXPECT_EQ(rollback().value().number, 1);
    EXPECT_THAT(rollback(9).error().message, HasSubstr("one of: 3, 2, 1"));
    EXPECT_THAT(rollback(3).error().message, HasSubstr("already has"));
}

TEST_F(ReleaseHistory, AFailedMigrationIsListedAndUndoneWithItsCommand) {
    release("{}");
    edit(R"({"web":{"image":"shop:2"},"migration":{"command":["migrate"]}})");
    EXPECT_THAT(outcomes(), ElementsAre("1 Released", "2 Migrating"));
    auto job = plan_test::object(reconcile(), "Job");
    job["status"]["conditions"] = Json::array({{{"type", "Failed"}, {"status", "True"}}});
    seen_.children.push_back(job);
    reconcile();
    EXPECT_EQ(entries().back()["migration"], "Failed");
    edit(R"({"web":{"image":"shop:3"},"migration":{"command":["other"]}})");
    EXPECT_THAT(outcomes(), ElementsAre("1 Released", "2 MigrationFailed", "3 Migrating"));
    EXPECT_THAT(rollback(2).value().changes, Contains("migration.command"));
    EXPECT_THAT(rollback().value().notes, Contains(HasSubstr("the database keeps")));
    resource_["status"]["web"]["releases"][2]["migration"] = "BreaksPrevious";
    EXPECT_EQ(rollback().value().brokenBy, 3);
}

TEST_F(ReleaseHistory, RollbackWorksAfterTheStatusWasLost) {
    release("{}");
    release(R"({"web":{"image":"shop:2"}})");
    resource_.erase("status");
    reconcile();
    EXPECT_THAT(outcomes(), ElementsAre("2 Released"));
    EXPECT_EQ(rollback().value().image, "shop:1");
}

TEST_F(ReleaseHistory, KeepsTenReleasesAndFewerLargeOnes) {
    for (int i = 1; i <= 12; ++i) {
        release(R"({"web":{"image":"shop:)" + std::to_string(i) + "\"}}");
    }
    EXPECT_EQ(entries().size(), 10U);
    EXPECT_EQ(rollback(3).value().image, "shop:3");
    EXPECT_FALSE(rollback(2));
    for (const char letter : {'a', 'b', 'c', 'd', 'e'}) {
        release(R"({"env":[{"name":"BIG","value":")" + std::string(30000, letter) + "\"}]}");
    }
    EXPECT_LT(record_.size(), 100000U);
    EXPECT_EQ(rollback().value().number, 16);
}

TEST_F(ReleaseHistory, AnUnreadableRecordIsReplaced) {
    release("{}");
    record_ = R"([{"number":1,"set":7}])";
    storeRecord();
    EXPECT_THAT(rollback().error().message, HasSubstr("no earlier release"));
    reconcile();
    release(R"({"web":{"image":"shop:2"}})");
    EXPECT_EQ(rollback().value().image, "shop:1");
}

}  // namespace
}  // namespace release_history_test
