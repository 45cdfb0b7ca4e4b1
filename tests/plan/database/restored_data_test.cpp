// A `database.restore` in a manifest that also has programs.
#include <gmock/gmock.h>

#include <string>

#include "plan/database/members.h"

namespace database_test {
namespace {

constexpr const char* kRestoringDatabase =
    R"({"replicas": 0, "restore": {"from": {"application": "old"}}})";

bool warnsOfPrograms(const api::ScalableApp& shop, const plan::Observed& seen = {}) {
    const auto warnings = plan::planApp(shop, seen).status.value("warnings", base::Json());
    return base::dumpJson(warnings).find("ProgramsOnRestoredData") != std::string::npos;
}

TEST(RestoredData, AFirstReleaseWithProgramsIsWarnedOfBeforeTheDataIsBack) {
    for (const char* programs :
         {R"({"migration": {"command": ["migrate"]}})",
          R"({"workers": [{"name": "mail", "args": ["mail"]}]})",
          R"({"jobs": [{"name": "purge", "schedule": "@daily", "command": ["purge"]}]})"}) {
        EXPECT_TRUE(warnsOfPrograms(app(kRestoringDatabase, programs))) << programs;
        EXPECT_FALSE(warnsOfPrograms(app(R"({"replicas": 0})", programs))) << programs;
    }
    EXPECT_FALSE(warnsOfPrograms(app(kRestoringDatabase)));
}

TEST(RestoredData, ProgramsThatAreAddedAfterTheRestoreGetNoWarning) {
    const auto dataOnly = app(kRestoringDatabase);
    auto seen = running(dataOnly, {{"leader"}});
    const auto planned = plan::planApp(dataOnly, seen);
    seen.children.push_back(*find(planned, "ControllerRevision", "shop-release"));
    const char* programs = R"({"migration": {"command": ["migrate"]}})";
    EXPECT_FALSE(warnsOfPrograms(app(kRestoringDatabase, programs), seen));
}

}  // namespace
}  // namespace database_test
