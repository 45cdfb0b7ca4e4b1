// Journeys in a whole run: the probe's pod, the expectations and the report.
#include <gmock/gmock.h>

#include "chaos/model/kinds.h"
#include "chaos/report/report.h"
#include "chaos/support/cases.h"
#include "chaos/support/samples.h"

namespace chaos::fake {
namespace {

using testing::AllOf;
using testing::HasSubstr;

class JourneyRun : public testing::Test {
  protected:
    void start(const char* expectation, const char* body = "password={{secret.password}}") {
        auto one = faultCase("PodKill");
        one.spec["load"]["journeys"] = base::parseJson(R"([
            {"name": "browse", "weight": 9, "steps": [{"name": "list", "path": "/"}]},
            {"name": "checkout", "secretName": "user",
             "login": [{"name": "login", "method": "POST", "path": "/login"}],
             "steps": [{"name": "pay", "path": "/pay"}]}])")
                                           .value();
        one.spec["load"]["journeys"][1]["login"][0]["body"] = body;
        one.spec["expectations"]["webErrorPercent"] = 5;
        one.spec["expectations"]["journeys"].push_back(base::parseJson(expectation).value());
        prepare(cluster, one);
        // For six seconds, one request in fifty fails, and it is every checkout.
        cluster.traffic = [this](probe::Second& second) {
            const bool broken = cluster.podDeletes() > 0 && second.second >= brokenFrom_ &&
                                second.second < brokenFrom_ + 6;
            brokenFrom_ =
                cluster.podDeletes() > 0 ? brokenFrom_ : std::max(brokenFrom_, second.second + 1);
            fail(second, broken ? 1 : 0, probe::Outcome::Status5xx);
            second.tallies = {{"browse", {49, 0}},
                              {"checkout", {1, broken ? 1 : 0}},
                              {"checkout/pay", {1, broken ? 1 : 0}}};
        };
    }
    std::string finalReport() {
        cluster.drive();
        return report::text(report::document(cluster.runs().front()));
    }

    Cluster cluster;

  private:
    int64_t brokenFrom_ = 0;
};

TEST_F(JourneyRun, BrowsingDoesNotHideABrokenCheckout) {
    start(R"({"name": "checkout", "errorPercent": 5, "maxErrorSeconds": 2})");
    EXPECT_THAT(finalReport(),
                AllOf(HasSubstr("Failed (JourneyFailed)"), HasSubstr("webErrorPercent 5 holds"),
                      HasSubstr("journey checkout: errorPercent 5 is broken"),
                      HasSubstr("journey checkout: maxErrorSeconds 2 is broken"),
                      HasSubstr("at the step pay"), HasSubstr("step checkout/login")));
    EXPECT_THAT(report::html(report::document(cluster.runs().front())),
                HasSubstr("step checkout/pay"));
}

TEST_F(JourneyRun, TheProbeGetsCredentialsOnlyByReference) {
    start(R"({"name": "browse", "errorPercent": 0})");
    cluster.driveUntil([&] {
        return cluster.server->find(kPods, {"ns", "try-1-probe"}).has_value();
    });
    const auto probePod = cluster.server->find(kPods, {"ns", "try-1-probe"}).value();
    EXPECT_EQ(
        base::dumpJson(base::arrayAt(probePod, "/spec/containers/0/env")),
        R"([{"name":"PROBE_JOURNEY_1_0","valueFrom":{"secretKeyRef":{"name":"user","key":"password"}}}])");
    EXPECT_THAT(finalReport(), HasSubstr("Resilient"));
}

TEST_F(JourneyRun, TheReportWarnsOfUncheckedRedirectsAndSharedSessions) {
    start(R"({"name": "browse", "errorPercent": 0})");
    cluster.traffic = [broken = cluster.traffic](probe::Second& second) {
        broken(second);
        second.tallies[":redirects"] = {1, 0};
        second.tallies["checkout:shared"] = {1, 0};
    };
    EXPECT_THAT(finalReport(), AllOf(HasSubstr("redirects counted as successes"),
                                     HasSubstr("set expectLocation in each step"),
                                     HasSubstr("the journey checkout shared a session")));
}

TEST_F(JourneyRun, AnUnknownJourneyIsRefused) {
    start(R"({"name": "chekout", "errorPercent": 0})");
    EXPECT_THAT(finalReport(), AllOf(HasSubstr("Contradiction"), HasSubstr("has no \"chekout\"")));
}

TEST_F(JourneyRun, APlaceholderWithoutAValueIsRefused) {
    start(R"({"name": "browse", "errorPercent": 0})", "token={{csrf}}");
    EXPECT_THAT(finalReport(), HasSubstr("step \"login\": {{csrf}} has no value"));
    EXPECT_EQ(cluster.podDeletes(), 0U);
}

TEST(UnusedTier, IsAWarningOnlyIfNoRequestNoticedTheFault) {
    const auto warningWith = [](const char* patch) {
        auto object = base::parseJson(R"({
            "spec": {"app": "shop", "fault": {"type": "PodKill"}, "target": {"tier": "Database"}},
            "status": {"verdict": "Resilient", "measurements": {"before": {"p99Microseconds": 2000},
                       "during": {"failed": 0, "p99Microseconds": 3000}}}})")
                          .value();
        object.merge_patch(base::parseJson(patch).value());
        return base::textAt(report::document(object), "/warning");
    };
    EXPECT_THAT(warningWith("{}"),
                HasSubstr("nothing shows that the run's HTTP requests use the tier Database"));
    for (const char* patch :
         {R"({"spec": {"target": {"tier": "Web"}}})", R"({"spec": {"withoutFault": true}})",
          R"({"status": {"measurements": {"during": {"failed": 1}}}})",
          R"({"status": {"measurements": {"during": {"p99Microseconds": 400000}}}})"}) {
        EXPECT_EQ(warningWith(patch), "") << patch;
    }
}

}  // namespace
}  // namespace chaos::fake
