// What is unsafe or not in force in a database that works, and what a second region may reach.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "plan/database/age.h"
#include "plan/database/members.h"
#include "plan/database/settings.h"
#include "plan/plan.h"

namespace database_test {
namespace {

using testing::AllOf;
using testing::HasSubstr;

constexpr const char* kOpenRegions = R"({"loadBalancer": {"algorithm": "RoundRobin"}, "geo": {
    "region": "a", "primary": {"region": "a"},
    "service": {"type": "LoadBalancer", "sourceRanges": ["0.0.0.0/0"]},
    "regions": [{"name": "a", "database": "a:5432", "web": "http://a.example"},
                {"name": "b", "database": "b:5432", "web": "http://b.example"}]}})";

std::string warningsOf(const api::ScalableApp& shop, const std::string& tags = "") {
    const auto plan = plan::planApp(shop, running(shop, {{"leader", {.tags = tags}}}));
    return base::arrayAt(plan.status, "/warnings").dump();
}

TEST(DatabaseWarnings, NameAParameterOfAlterSystemWithTheCommandThatResetsIt) {
    const auto shop = app(R"({"replicas": 0})");
    EXPECT_EQ(warningsOf(shop), "[]");
    EXPECT_THAT(warningsOf(shop, R"({"overridden": ["work_mem"]})"),
                HasSubstr("exec shop-pg-0 -c postgres -- psql -c 'ALTER SYSTEM RESET work_mem'"));
    EXPECT_EQ(warningsOf(shop, R"({"overridden": ["a'; rm -rf ~; '"]})"), "[]");
}

TEST(DatabaseWarnings, JudgeTheUsersCertificateByItsDates) {
    const auto shop = app(R"({"replicas": 0, "tls": {"secretName": "own"}})");
    const auto validFor = [&](int64_t firstDay, int64_t lastDay) {
        const auto timeOf = [](int64_t day) { return 1'800'000'000 + day * 86400; };
        const base::Json dates{{"notBefore", timeOf(firstDay)}, {"notAfter", timeOf(lastDay)}};
        return warningsOf(shop, base::dumpJson({{"tls", "On"}, {"certificate", dates}}));
    };
    EXPECT_EQ(validFor(-1, 15), "[]");
    EXPECT_EQ(validFor(-1, 2'900'000), "[]");
    EXPECT_THAT(validFor(-1, 13), HasSubstr("the Secret own expires at 2027-01-28T08:00:00Z"));
    EXPECT_THAT(validFor(-9, -1), AllOf(HasSubstr("CertificateNotValid"), HasSubstr("expired at")));
    EXPECT_THAT(validFor(1, 90), HasSubstr("is not valid before"));
}

TEST(DatabaseWarnings, OfAgeLeaveItServingUntilIdsAreRefused) {
    const auto shop = app(
        R"({"replicas": 0, "parameters": [{"name": "vacuum_freeze_min_age", "value": "1000"}]})");
    const auto planWith = [&](const std::string& reason) {
        const auto tags = R"({"age": [{"message": "a slot", "reason": ")" + reason + R"("}]})";
        return plan::planApp(shop, running(shop, {{"leader", {.tags = tags}}}));
    };
    for (const std::string reason :
         {"TransactionIdsRunningOut", "MultixactsRunningOut", "SequenceRunningOut"}) {
        const auto warned = planWith(reason);
        EXPECT_EQ(conditionOf(warned, "DatabaseReady", "status"), "True");
        EXPECT_EQ(base::textAt(warned.status, "/warnings/0/message"),
                  "a slot. To connect: kubectl scalableapp psql shop -n ns");
        EXPECT_EQ(plan::ageMetric().values(statusOf(warned))[reason], 1);
    }
    const auto refused = planWith("Wraparound");
    EXPECT_EQ(conditionOf(refused, "DatabaseReady", "status"), "False");
    EXPECT_EQ(conditionOf(refused, "Ready"), "Wraparound");
}

TEST(DatabaseWarnings, NameWhatOnlyNewApplicationsAreRefused) {
    EXPECT_THAT(warningsOf(app(R"({"replicas": 0, "databases": [{"name": "app_ro"}]})")),
                HasSubstr("ReservedName"));
    EXPECT_THAT(warningsOf(app(R"({"replicas": 0})", kOpenRegions)),
                AllOf(HasSubstr("database.tls.required"), HasSubstr("admits every address"),
                      HasSubstr("ForwardedInClearText")));
}

TEST(DatabaseSettings, ASecondRegionReplicatesOnlyWithTls) {
    const auto rules =
        plan::firstSettings(plan::clusterOf(app("{}", kOpenRegions)))["postgresql"]["pg_hba"]
            .dump();
    EXPECT_THAT(rules, AllOf(HasSubstr("hostssl replication replicator all"),
                             HasSubstr("hostssl postgres rewind all"),
                             HasSubstr("host all rewind all reject")));
    EXPECT_THAT(rules, testing::Not(HasSubstr("host replication replicator all")));
}

}  // namespace
}  // namespace database_test
