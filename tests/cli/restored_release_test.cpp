// Which release `restore --swap` prints for a moment.
#include "cli/database/restored_release.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "api/scalable_app.h"

namespace restored_release_test {
namespace {

using base::Json;
using base::textAt;
using testing::Contains;
using testing::HasSubstr;

constexpr const char* kGood = R"({"web": {"image": "shop:1"}, "migration": {"command": ["create"]},
    "workers": [{"name": "mail", "args": ["mail"]}]})";
constexpr const char* kGoodWithVariable =
    R"({"web": {"image": "shop:1"}, "env": [{"name": "A", "value": "1"}],
    "migration": {"command": ["create"]}, "workers": [{"name": "mail", "args": ["mail"]}]})";
constexpr const char* kBad = R"({"web": {"image": "shop:2"}, "migration": {"command": ["delete"]},
    "jobs": [{"name": "purge", "schedule": "@daily", "command": ["purge"]}]})";

std::string minute(int number) {
    return "2027-01-01T10:" + std::to_string(number) + ":00Z";
}

class ReleaseAtMoment : public testing::Test {
  protected:
    // `entry` has the further fields of its item in `status.web.releases`.
    void release(const char* spec, int started, int finished, const std::string& entry) {
        app_["spec"] = base::parseJson(spec).value();
        app_["spec"]["database"] = {{"backup", Json::object()}};
        const auto parsed = api::parseScalableApp(app_, api::UnknownFields::Ignore).value();
        const int64_t number = std::ssize(records_) + 1;
        records_.push_back({.number = number, .settings = plan::releaseSettings(parsed)});
        Json item{{"number", number},
                  {"image", parsed.web.image},
                  {"startedAt", minute(started)},
                  {"finishedAt", minute(finished)}};
        item.update(base::parseJson(entry).value());
        app_["status"]["web"]["releases"].push_back(item);
    }

    cli::RestoredRelease at(int number) const {
        return cli::releaseAt(app_, records_,
                              cli::restoredMoment(app_, minute(number), Json::object()));
    }

    // "shop:1 create", or "shop:1 none" without a migration.
    static std::string codeOf(const cli::RestoredRelease& release) {
        return textAt(release.object, "/spec/web/image") + " " +
               textAt(release.object, "/spec/migration/command/0", "none");
    }

    Json app_{{"apiVersion", api::kApiVersion},
              {"kind", api::kKind},
              {"metadata", {{"name", "shop"}, {"namespace", "ns"}, {"generation", 7}}}};
    std::vector<plan::RecordedRelease> records_;
};

constexpr const char* kMigrated = R"({"outcome": "Released", "migration": "Completed"})";

TEST_F(ReleaseAtMoment, BeforeAMigrationItIsTheEarlierOneWithItsWorkersAndJobs) {
    release(kGood, 10, 12, kMigrated);
    release(kBad, 20, 22, kMigrated);
    EXPECT_EQ(codeOf(at(15)), "shop:1 create");
    EXPECT_EQ(codeOf(at(20)), "shop:1 create") << "the start that `release list` shows";
    EXPECT_EQ(textAt(at(15).object, "/spec/workers/0/name"), "mail");
    EXPECT_FALSE(at(15).object.at("spec").contains("jobs"));
    EXPECT_THAT(at(15).notes, Contains(HasSubstr("release 1 (shop:1) served")));
    EXPECT_THAT(at(15).notes, testing::Not(Contains(HasSubstr("later migrations"))));
    EXPECT_EQ(codeOf(at(22)), "shop:2 delete");
    EXPECT_THAT(at(22).notes, Contains(HasSubstr("jobs.purge")));
}

TEST_F(ReleaseAtMoment, DuringARolloutNoMigrationRuns) {
    release(kGood, 10, 12, kMigrated);
    release(kBad, 20, 22, kMigrated);
    EXPECT_EQ(codeOf(at(21)), "shop:1 none");
    EXPECT_THAT(at(21).notes, Contains(HasSubstr("may already have the migration of release 2")));
}

TEST_F(ReleaseAtMoment, AReleaseThatNeverServedIsNotChosen) {
    for (const std::string outcome : {"MigrationFailed", "Withdrawn", "Superseded", "RolledBack"}) {
        app_.erase("status");
        records_.clear();
        release(kGood, 10, 12, kMigrated);
        release(kBad, 20, 30, R"({"migration": "Failed", "outcome": ")" + outcome + "\"}");
        release(kGoodWithVariable, 30, 40, R"({"outcome": "RollingOut", "returnsTo": 1})");
        EXPECT_EQ(codeOf(at(35)), "shop:1 none") << outcome;
        EXPECT_FALSE(at(35).object.at("spec").contains("env")) << outcome;
    }
}

TEST_F(ReleaseAtMoment, AfterARollbackTheOlderMigrationDoesNotMeetTheNewerSchema) {
    release(kGood, 10, 12, kMigrated);
    release(kBad, 20, 22, R"({"outcome": "RolledBack", "migration": "Completed"})");
    release(kGood, 30, 32, R"({"outcome": "Released", "migration": "Completed", "returnsTo": 1})");
    EXPECT_EQ(codeOf(at(15)), "shop:1 create");
    EXPECT_EQ(codeOf(at(25)), "shop:2 delete");
    EXPECT_EQ(codeOf(at(35)), "shop:1 none");
}

TEST_F(ReleaseAtMoment, AChangeOfSettingsKeepsTheMigration) {
    release(kGood, 10, 12, kMigrated);
    release(kGoodWithVariable, 20, 22, R"({"outcome": "Released"})");
    EXPECT_EQ(codeOf(at(21)), "shop:1 create");
    EXPECT_EQ(codeOf(at(25)), "shop:1 create");
    EXPECT_EQ(textAt(at(25).object, "/spec/env/0/name"), "A");
}

TEST_F(ReleaseAtMoment, AnUnknownOneHasNoMigrationAndSaysSo) {
    release(kGood, 20, 22, kMigrated);
    release(kBad, 30, 32, kMigrated);
    for (const auto& unknown : {at(15), at(21), cli::releaseAt(app_, {}, std::nullopt)}) {
        EXPECT_EQ(codeOf(unknown), "shop:2 none");
        EXPECT_THAT(unknown.notes,
                    testing::IsSupersetOf({HasSubstr("is not known"), HasSubstr("no `migration`"),
                                           HasSubstr("jobs.purge")}));
    }
    records_.erase(records_.begin());
    EXPECT_EQ(codeOf(at(25)), "shop:2 none");
    EXPECT_THAT(at(25).notes, Contains(HasSubstr("(shop:1) served, but its settings are not")));
}

TEST_F(ReleaseAtMoment, WithoutATimeItIsTheEndOfTheArchiveWhenTheRestoreBegan) {
    const auto moment = [&](const Json& restored) {
        const auto time = cli::restoredMoment(app_, "", restored);
        return time ? base::formatTime(*time) : "unknown";
    };
    EXPECT_EQ(moment(Json::object()), "unknown");
    app_["status"]["backup"]["latest"] = minute(40);
    EXPECT_EQ(moment(Json::object()), minute(40));
    EXPECT_EQ(moment({{"metadata", {{"creationTimestamp", minute(15)}}}}), minute(15));
}

TEST_F(ReleaseAtMoment, ARestoreThatHasRunDecidesTheMoment) {
    release(kGood, 10, 12, kMigrated);
    release(kBad, 20, 22, kMigrated);
    const auto codeAfter = [&](const std::string& time, const char* field, int number) {
        auto restored = Json::object();
        restored["metadata"]["creationTimestamp"] = minute(30);
        restored["status"]["database"]["restored"][field] = minute(number);
        return codeOf(cli::releaseAt(app_, records_, cli::restoredMoment(app_, time, restored)));
    };
    app_["status"]["backup"]["latest"] = minute(40);
    EXPECT_EQ(codeAfter("", "targetTime", 15), "shop:1 create") << "--time was forgotten";
    EXPECT_EQ(codeAfter(minute(25), "targetTime", 15), "shop:1 create") << "it was corrected";
    EXPECT_EQ(codeAfter("", "lastTransactionAt", 15), "shop:1 create") << "the archive was behind";
    EXPECT_EQ(codeAfter("", "lastTransactionAt", 21), "shop:2 delete");
    app_["status"]["backup"]["latest"] = minute(18);
    EXPECT_EQ(codeAfter("", "lastTransactionAt", 25), "shop:2 delete") << "the status is behind";
}

}  // namespace
}  // namespace restored_release_test
