// The list of releases, and what `release rollback` makes of its record.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "cli/release/history_commands.h"
#include "cli/release/settings_rollback.h"
#include "cli/status/remedies.h"
#include "plan/common/annotations.h"
#include "plan/objects.h"
#include "plan/release/release_record.h"
#include "plan/release/stored.h"
#include "support/spec_fields.h"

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
        if (auto store = plan_test::object(out, plan::kReleaseStoreKind); !store.is_null()) {
            store_ = std::move(store);
        }
        storeRecord();
        for (const auto& event : out.events) {
            events_.push_back(event.reason + " " + event.note);
        }
        return out;
    }

    void storeRecord() {
        std::erase_if(seen_.children,
                      [](const Json& child) { return child["kind"] == plan::kReleaseStoreKind; });
        if (!store_.is_null()) {
            seen_.children.insert(seen_.children.begin(), store_);
        }
    }

    std::string record() const { return plan::annotationOf(store_, plan::kReleasesAnnotation); }

    void setRecord(const std::string& text) {
        store_["metadata"]["annotations"][plan::kReleasesAnnotation] = text;
        storeRecord();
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
        return cli::planRollback(resource_, plan::storedReleases(seen_), number);
    }

    void carryOut(const cli::SettingsRollback& rollback) {
        resource_ = resource_.patch(rollback.patch);
        release("{}");
    }

    // Completes the migration, and rolls out. The Jobs of earlier releases are gone afterwards.
    void releaseWithMigration(const std::string& image) {
        edit(R"({"migration":{"command":["m"]},"web":{"image":")" + image + "\"}}");
        auto job = plan_test::object(reconcile(), "Job");
        ASSERT_FALSE(job.is_null());
        job["status"]["conditions"] = Json::array({{{"type", "Complete"}, {"status", "True"}}});
        auto unheld = parsed();
        unheld.migration.reset();
        seen_ = plan_test::seenAfter(unheld);
        seen_.children.push_back(job);
        storeRecord();
        reconcile();
    }

    bool migrates() { return !plan_test::object(reconcile(), "Job").is_null(); }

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
    Json store_;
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
    const Json store = store_;
    seen_.now += std::chrono::hours(1);
    EXPECT_THAT(reconcile().annotations, IsEmpty());
    EXPECT_EQ(store_, store);
    EXPECT_EQ(resource_["status"], status);
}

TEST_F(ReleaseHistory, APausedApplicationDoesNotCountUp) {
    rollOut();
    plan_test::find(seen_, "Deployment")->at("metadata").erase("annotations");
    store_ = nullptr;
    storeRecord();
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

TEST_F(ReleaseHistory, RollbackUndoesARenameAndKeepsCountsCredentialsAndDataTiers) {
    release(R"({"workers":[{"name":"same","replicas":1},{"name":"old","replicas":2}]})");
    release(R"({"web":{"image":"shop:2","replicas":5,"health":{"path":"/up"},
                       "overrides":{"serviceAccountName":"a","imagePullSecrets":[{"name":"new"}]}},
        "cache":{},"workers":[{"name":"same","replicas":4},{"name":"new"}],
        "jobs":[{"name":"report","schedule":"@daily","command":["r"]}]})");
    const auto back = rollback(1).value();
    EXPECT_THAT(back.changes,
                ElementsAre("jobs.report: removed", "web.health", "web.image: shop:2 -> shop:1",
                            "web.overrides", "workers.new: removed", "workers.old: added"));
    EXPECT_THAT(back.notes, ElementsAre(HasSubstr("stay: `cache`")));
    carryOut(back);
    const auto app = parsed();
    EXPECT_EQ(app.web.health.path, "/healthz");
    EXPECT_EQ(app.web.replicas, 5);
    EXPECT_THAT(app.web.overrides.imagePullSecrets, ElementsAre("new"));
    EXPECT_EQ(app.workers.at(0).replicas, 4);
    EXPECT_EQ(app.workers.at(1).replicas, 2);
    EXPECT_TRUE(app.cache.has_value());
    EXPECT_EQ(entries().back()["returnsTo"], 1);
}

TEST_F(ReleaseHistory, RollbackRestoresEveryFieldOfThePrograms) {
    int tried = 0;
    for (const auto& field : test::specFields(test::specSchema(CRDS))) {
        const auto isUnder = [&](std::initializer_list<const char*> prefixes) {
            return std::ranges::any_of(
                prefixes, [&](const char* one) { return field.path.starts_with(one); });
        };
        // A rollback keeps `web.rollout`, or it would run beside the release that it replaces.
        if (!isUnder({"web.", "workers", "jobs", "env", "runAsUser"}) ||
            isUnder({"web.replicas", "web.autoscaling", "web.canary", "web.restartOnConfigChange",
                     "web.warmUpSeconds", "web.overrides.imagePullSecrets", "web.rollout"})) {
            continue;
        }
        for (const auto& spec : field.specs) {
            resource_["spec"] = spec;
            const auto then = parsed();
            resource_["spec"]["web"] = {{"image", "other:1"}};
            for (const char* dropped : {"workers", "jobs", "env", "envFrom", "runAsUser"}) {
                resource_["spec"].erase(dropped);
            }
            const auto back = cli::planRollback(
                resource_, {{.number = 1, .settings = plan::releaseSettings(then)}}, 1);
            ASSERT_TRUE(back) << field.path << ": " << back.error().message;
            resource_ = resource_.patch(back->patch);
            const auto now = api::parseScalableApp(resource_).value();
            EXPECT_TRUE(now.web == then.web && now.workers == then.workers &&
                        now.jobs == then.jobs && now.env == then.env &&
                        now.envFrom == then.envFrom && now.runAsUser == then.runAsUser)
                << field.path << ": " << base::dumpJson(spec) << " became "
                << base::dumpJson(resource_["spec"]);
            ++tried;
        }
    }
    EXPECT_GT(tried, 200);
}

TEST_F(ReleaseHistory, ARecordOfOperator03KeepsItsNumbersAndSaysWhatItLacks) {
    release("{}");
    release(R"({"web":{"image":"shop:2","port":9000},"workers":[{"name":"mail"}],
        "jobs":[{"name":"report","schedule":"@daily","command":["r"]}]})");
    const auto before = outcomes();
    setRecord(R"([{"number":1,"set":{"web.image":"shop:1"}},
                  {"number":2,"set":{"web.image":"shop:2","workers.mail.name":"mail"}}])");
    reconcile();
    const auto completed = record();
    reconcile();
    EXPECT_EQ(record(), completed);
    EXPECT_EQ(outcomes(), before);
    const auto back = rollback().value();
    EXPECT_THAT(back.changes, ElementsAre("web.image: shop:2 -> shop:1"));
    EXPECT_THAT(back.notes,
                ElementsAre(HasSubstr("recorded by operator 0.3"), HasSubstr("workers.mail")));
    release(R"({"web":{"port":9001}})");
    EXPECT_THAT(rollback(2).value().changes, ElementsAre("web.port")) << "its record was completed";
}

TEST_F(ReleaseHistory, ARegionThatStopsItsJobsStartsNoReleaseAndARollbackKeepsThem) {
    release(R"({"jobs":[{"name":"report","schedule":"@daily","command":["r"]}]})");
    auto draining = parsed();
    draining.status.geo.edit().drainingSince = seen_.now;
    const auto planned = plan::planApp(draining, seen_);
    EXPECT_EQ(base::arrayAt(planned.status, "/web/releases").size(), 1U);
    store_ = plan_test::object(planned, plan::kReleaseStoreKind);
    storeRecord();
    release(R"({"web":{"image":"shop:2"}})");
    EXPECT_THAT(rollback().value().changes, ElementsAre("web.image: shop:2 -> shop:1"));
}

TEST_F(ReleaseHistory, AReturnRunsNoMigrationEvenWithoutItsJobAndTheStatus) {
    releaseWithMigration("shop:1");
    releaseWithMigration("shop:2");
    resource_ = resource_.patch(rollback().value().patch);
    resource_.erase("status");
    EXPECT_EQ(textAt(plan_test::object(reconcile(), "Deployment"),
                     "/spec/template/spec/containers/0/image"),
              "shop:1");
    for (int i = 0; i < 12; ++i) {
        edit(R"({"web":{"args":[")" + std::to_string(i) + "\"]}}");
        EXPECT_FALSE(migrates()) << i;
    }
}

TEST_F(ReleaseHistory, AReturnToAReleaseOfOperator03RunsNoMigration) {
    releaseWithMigration("shop:1");
    releaseWithMigration("shop:2");
    setRecord(R"([{"number":1,"set":{"web.image":"shop:1","migration.command":["m"]}},
                  {"number":2,"set":{"web.image":"shop:2"}}])");
    edit(R"({"web":{"image":"shop:1"}})");
    EXPECT_FALSE(migrates());
}

TEST_F(ReleaseHistory, TheWayForwardMigratesAgainIfItsJobWasDeleted) {
    releaseWithMigration("shop:1");
    releaseWithMigration("shop:2");
    edit(R"({"web":{"image":"shop:1"}})");
    seen_.children.pop_back();
    edit(R"({"web":{"image":"shop:2"}})");
    EXPECT_TRUE(migrates());
    edit(R"({"web":{"image":"shop:3"}})");
    edit(R"({"web":{"image":"shop:4"}})");
    edit(R"({"web":{"image":"shop:3"}})");
    EXPECT_TRUE(migrates()) << "it never completed";
}

TEST_F(ReleaseHistory, RollbackRemovesAMigrationThatTheReleaseDidNotHave) {
    release("{}");
    releaseWithMigration("shop:2");
    const auto back = rollback().value();
    EXPECT_THAT(back.changes, Contains("migration: removed"));
    carryOut(back);
    EXPECT_FALSE(parsed().migration.has_value());
}

TEST_F(ReleaseHistory, NoAdviceDeletesTheJobsOfEarlierReleases) {
    for (const char* reason : {"MigrationFailed", "MigrationBlocked"}) {
        EXPECT_THAT(cli::remedyFor(reason, {.namespace_ = "ns", .app = "shop"}),
                    AllOf(HasSubstr("only the Job"), Not(HasSubstr(" -l "))));
    }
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

TEST_F(ReleaseHistory, RollbackRestoresTheArgsOfAMigration) {
    release("{}");
    edit(R"({"web":{"image":"shop:2"},"migration":{"args":["up"]}})");
    edit(R"({"web":{"image":"shop:3"},"migration":{"command":["m"],"args":["all"]}})");
    carryOut(rollback(2).value());
    EXPECT_TRUE(parsed().migration.value().command.empty());
    EXPECT_THAT(parsed().migration.value().args, ElementsAre("up"));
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
    EXPECT_LT(record().size(), 100000U);
    EXPECT_EQ(rollback().value().number, 16);
}

TEST_F(ReleaseHistory, AnUnreadableRecordIsReplaced) {
    release("{}");
    setRecord(R"([{"number":1,"set":7}])");
    EXPECT_THAT(rollback().error().message, HasSubstr("no earlier release"));
    reconcile();
    release(R"({"web":{"image":"shop:2"}})");
    EXPECT_EQ(rollback().value().image, "shop:1");
}

}  // namespace
}  // namespace release_history_test
