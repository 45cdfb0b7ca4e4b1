// What a team learns of its schedule: conditions, the metric, the plugin's lines, the history, and
// the webhook on a local HTTPS server.
#include <gmock/gmock.h>

#include <atomic>
#include <filesystem>
#include <fstream>

#include "chaos/controller/webhook.h"
#include "chaos/report/schedule_history.h"
#include "chaos/schedule/standing.h"
#include "chaos/support/hourly.h"
#include "cli/chaos/schedule_summary.h"
#include "cli/chaos/schedules.h"
#include "support/http_stub.h"

namespace chaos::fake {
namespace {

using testing::AllOf;
using testing::HasSubstr;
using testing::Not;
using testing::StartsWith;

cli::ScheduleSummary summaryOf(const Hourly& test) {
    return cli::summaryOfSchedule(test.schedule(), test.cluster.clock.wall());
}

TEST(Standing, AFailedRunStopsTheScheduleUntilItIsAcknowledged) {
    Hourly test(R"({"cooldownSeconds": 60, "failedRunsHistoryLimit": 0})");
    test.runAt(1h, true);
    test.runAt(2h);
    ASSERT_EQ(test.cluster.runs().size(), 1U);
    const auto name = test.ofLastRun("/metadata/name");
    EXPECT_THAT(
        test.condition("Scheduled"),
        AllOf(StartsWith("False Stopped"), HasSubstr("kubectl annotate -n ns chaosrun " + name +
                                                     " scalableapp.dev/acknowledged=true")));
    EXPECT_THAT(summaryOf(test).line, AllOf(HasSubstr("hourly: Failed at"), HasSubstr("Stopped")));
    EXPECT_THAT(summaryOf(test).problem, HasSubstr(name));
    EXPECT_THAT(test.cluster.metrics.text(), HasSubstr(R"(reason="Stopped"} 1)"));

    test.edit(R"({"spec": {"failedRunsHistoryLimit": 10}})");
    test.patch(kChaosRuns, name,
               R"({"metadata": {"annotations": {"scalableapp.dev/acknowledged": "true"}}})");
    test.settle();
    EXPECT_EQ(base::textAt(test.schedule(), "/status/nextScheduleTime"), "2026-01-01T03:00:00Z");
    EXPECT_THAT(test.condition("Verified"), StartsWith("False RunFailed"));
    test.runAt(3h);
    EXPECT_THAT(test.condition("Verified"), StartsWith("True"));
    EXPECT_EQ(base::intAt(test.schedule(), "/status/statistics/judged"), 2);
    EXPECT_EQ(summaryOf(test).problem, "");
    EXPECT_THAT(test.cluster.metrics.text(), Not(HasSubstr("schedule_problem{")));
}

TEST(Standing, AnInconclusiveRunDoesNotLiftTheStop) {
    schedule::Seen seen;
    seen.children = {{"a", "a", {}, kStart, run::Verdict::Failed},
                     {"b", "b", {}, kStart + 1s, run::Verdict::Inconclusive}};
    api::ChaosScheduleSpec spec;
    spec.cooldownSeconds = 1;
    EXPECT_EQ(schedule::stoppedBy(spec, seen), seen.children.data());
}

TEST(Standing, AVerdictOutlastsItsRun) {
    Hourly test(R"({"failedRunsHistoryLimit": 0})");
    test.runAt(1h);
    test.runAt(2h, true);
    EXPECT_EQ(test.cluster.runs().size(), 1U);
    EXPECT_EQ(base::textAt(test.schedule(), "/status/lastVerdict"), "Failed");
    EXPECT_THAT(summaryOf(test).problem, HasSubstr("was Failed: webErrorPercent"));
}

TEST(Standing, TwoTimesWithoutAVerdictProveNothing) {
    for (const char* spec :
         {R"({"experiment": {"safety": {"dryRun": true}}})", R"({"cooldownSeconds": 86400})"}) {
        Hourly test(spec);
        test.runAt(1h);
        EXPECT_EQ(summaryOf(test).problem, "") << spec;
        test.runAt(2h);
        EXPECT_THAT(test.condition("Verified"), StartsWith("False ProvesNothing")) << spec;
    }
}

TEST(Standing, NamesAMisspeltApplicationAndAMissingController) {
    Hourly misspelt(R"({"cooldownSeconds": 60, "experiment": {"app": "shpo"}})");
    misspelt.settle();
    EXPECT_THAT(misspelt.condition("Scheduled"), StartsWith("False AppNotFound"));

    Hourly test(R"({"quietHours": [{"from": "00:00", "to": "03:30"}]})");
    test.settle();
    EXPECT_THAT(summaryOf(test).line, HasSubstr("no verdict yet, next at 2026-01-01T04:00:00Z"));
    test.jumpTo(5h);
    EXPECT_THAT(summaryOf(test).problem, HasSubstr("has not processed it"));
    test.edit(R"({"spec": {"suspend": true}})");
    test.settle();
    EXPECT_EQ(summaryOf(test).problem, "");
}

TEST(Standing, TheHistoryKeepsRunsFromBeforeAnEditApart) {
    Hourly test;
    test.runAt(1h, true);
    test.edit(R"({"spec": {"experiment": {"load": {"path": "/cart"}}}})");
    test.runAt(2h);
    test.runAt(3h);
    EXPECT_EQ(base::intAt(test.schedule(), "/status/statistics/judged"), 2);
    const auto history = report::historyDocument(test.schedule(), test.cluster.runs());
    ASSERT_EQ(history.at("experiments").size(), 2U);
    EXPECT_EQ(base::boolAt(history, "/experiments/0/current"), false);
    EXPECT_GT(base::intAt(history, "/experiments/1/runs/1/recoveryMilliseconds"), 2000);
    const auto print = [&](const char* format) {
        testing::internal::CaptureStdout();
        EXPECT_EQ(cli::reportSchedule({test.user, "ns", {}}, "hourly", format), 0);
        return testing::internal::GetCapturedStdout();
    };
    EXPECT_THAT(print("text"), AllOf(HasSubstr("before an edit of the experiment"),
                                     HasSubstr("WRITE GAP"), HasSubstr("2026-01-01T03:00:00Z")));
    EXPECT_THAT(print("html"),
                AllOf(HasSubstr("recovery, at most"), HasSubstr(R"(fill="#b91c1c")")));
    EXPECT_THAT(print("junit"), AllOf(HasSubstr("<testsuite "), Not(HasSubstr("<failure"))));
}

// A schedule with a webhook, which is shown runs that end as a test says.
class StandingNotes : public testing::Test {
  protected:
    StandingNotes() {
        Hourly test;
        test.runAt(1h);
        object = test.schedule();
        lastRun = test.cluster.runs().at(0);
        now = test.cluster.clock.wall();
    }

    // `status`: JSON. Returns the text for the webhook, or nothing if it gets no message.
    std::string finish(const std::string& status) {
        now += 1min;
        lastRun["status"] = base::parseJson(status).value();
        lastRun["status"].emplace("verdict", "Resilient");
        lastRun["status"]["completedAt"] = base::formatTime(now);
        object["status"].erase("pendingNotifications");
        const std::vector<base::Json> runs(1, lastRun);
        const auto stored = api::statusIn<ScheduleStatus>(object);
        const auto timetable = schedule::timetableOf(object, stored, now).value();
        const auto seen = schedule::seenOf(object, stored, timetable, runs, now);
        object["status"] =
            api::toJson(schedule::statusOf({object, stored, timetable, seen, {}, runs, true}));
        const auto pending = api::statusIn<ScheduleStatus>(object).pendingNotifications;
        return pending.empty()
                   ? ""
                   : base::textAt(webhookMessage({"ns", "a"}, pending.front()), "/text");
    }

    base::Json object;
    base::Json lastRun;
    base::WallTime now;
};

TEST_F(StandingNotes, AreThoseOfTheLastConclusiveRunAndNoProblem) {
    finish(R"({"findings": [{"reason": "CPULimit", "evidence": "90 %"}], "caveats": ["a doubt"]})");
    finish(R"({"verdict": "Inconclusive"})");
    EXPECT_EQ(base::textAt(object, "/status/findings/0/reason"), "CPULimit");
    EXPECT_EQ(base::textAt(object, "/status/caveats/0"), "a doubt");
    const auto conditions = api::statusIn<api::StatusConditions>(object).conditions;
    const auto* verified = api::findCondition(conditions, "Verified");
    ASSERT_NE(verified, nullptr);
    EXPECT_EQ(verified->status, "True");
    EXPECT_THAT(verified->message, HasSubstr("; finding CPULimit: 90 %; caveat: a doubt"));
    EXPECT_FALSE(schedule::problemOf(api::statusIn<ScheduleStatus>(object)));
    finish("{}");
    EXPECT_THAT(base::dumpJson(object), AllOf(Not(HasSubstr("CPULimit")), Not(HasSubstr("doubt"))));
}

TEST_F(StandingNotes, OnlyANewFindingIsNewsOfAResilientRun) {
    EXPECT_EQ(finish(R"({"caveats": ["a doubt"]})"), "");
    EXPECT_THAT(
        finish(R"({"findings": [{"reason": "CPULimit", "evidence": "<!here>",
                                         "remedy": "raise it"}], "caveats": ["a doubt"]})"),
        AllOf(HasSubstr("was Resilient, with a new finding."),
              HasSubstr("`CPULimit: ‹!here›`\nFix: `raise it`\nCaveat: `a doubt`\nReport")));
    EXPECT_EQ(finish(R"({"findings": [{"reason": "CPULimit", "evidence": "another"}]})"), "");
    EXPECT_NE(finish(R"({"findings": [{"reason": "JobsLost"}, {"reason": "CPULimit"}]})"), "");
    EXPECT_EQ(base::arrayAt(object, "/status/pendingNotifications/0/newFindings"),
              base::Json::array({"JobsLost"}));
}

TEST_F(StandingNotes, TheWebhookHearsOfHarmThatRemains) {
    EXPECT_THAT(finish(R"({"verdict": "Failed", "recovery": {"harmRemains": true}})"),
                HasSubstr("kubectl scalableapp restart shop -n ns"));
}

TEST(Standing, TheCaveatOfARunReachesTheSchedulesReport) {
    Hourly test;
    test.runAt(1h);
    test.cluster.server->edit(kChaosRuns, {"ns", test.ofLastRun("/metadata/name")},
                              [](base::Json& one) {
                                  one["status"]["caveats"] = base::Json::array({"a doubt"});
                                  one["status"]["findings"][0]["reason"] = "CPULimit";
                              });
    testing::internal::CaptureStdout();
    cli::reportSchedule({test.user, "ns", {}}, "hourly", "text");
    EXPECT_THAT(testing::internal::GetCapturedStdout(),
                AllOf(HasSubstr(": a doubt\n"), HasSubstr("What to fix\n  CPULimit")));
}

class ChaosWebhook : public testing::Test {
  protected:
    ChaosWebhook() {
        std::filesystem::create_directories(folder);
        std::ofstream(folder / "url") << receiver.url() << "/hooks/hidden?key=1\r\n";
        std::ofstream(folder / "ca.crt") << authority.pem();
        test.cluster.hasWebhook = true;
    }
    ~ChaosWebhook() override { std::filesystem::remove_all(folder); }

    void deliver() {
        for (int i = 0; i < 5; ++i) {
            webhook.reconcile({"ns", "hourly"}, {.stop = {}, .wrote = {}});
        }
    }
    std::vector<std::string> verdicts() const {
        std::vector<std::string> out;
        for (const auto& request : receiver.requests()) {
            out.push_back(base::textAt(base::parseJson(request.body).value(), "/verdict"));
        }
        return out;
    }

    std::atomic<int> status = 200;
    support::Authority authority{"team"};
    support::HttpStub receiver{
        [this](const support::StubRequest&, support::StubReply& reply) {
            reply.send(status, "ok");
        },
        support::StubTls{authority.issue({.commonName = "chat", .addresses = {"127.0.0.1"}}), ""}};
    std::filesystem::path folder =
        testing::TempDir() + "webhook-" + std::to_string(receiver.port());
    Hourly test;
    std::vector<std::string> warnings;
    WebhookReconciler webhook{
        test.user, folder, [this](const runtime::Event& event) { warnings.push_back(event.note); }};
};

TEST_F(ChaosWebhook, GetsEachFailureAndOneRecovery) {
    for (int hour = 1; hour <= 5; ++hour) {
        test.runAt(std::chrono::hours(hour), hour == 2 || hour == 3);
        deliver();
    }
    ASSERT_THAT(verdicts(), testing::ElementsAre("Failed", "Failed", "Resilient"));
    const auto first = receiver.requests().front();
    EXPECT_EQ(first.method + " " + first.target, "POST /hooks/hidden?key=1");
    EXPECT_EQ(first.header("content-type"), "application/json");
    EXPECT_THAT(
        base::textAt(base::parseJson(first.body).value(), "/text"),
        AllOf(HasSubstr("`ns/hourly`"), HasSubstr("was Failed"), HasSubstr("chaos report")));
}

TEST_F(ChaosWebhook, KeepsItsMessagesWhileTheReceiverIsDownAndRunsGoOn) {
    status = 503;
    test.runAt(1h, true);
    deliver();
    std::filesystem::rename(folder / "ca.crt", folder / "moved");
    deliver();
    test.runAt(2h);
    EXPECT_EQ(test.cluster.podDeletes(), 2U);
    EXPECT_THAT(warnings.front(), HasSubstr("HTTP 503"));
    EXPECT_THAT(warnings.back(), HasSubstr("did not respond")) << "an unknown authority is refused";
    EXPECT_THAT(warnings, testing::Each(Not(HasSubstr("hidden"))));
    EXPECT_THAT(summaryOf(test).line, HasSubstr("webhook: 2"));
    const auto refused = verdicts().size();
    std::filesystem::rename(folder / "moved", folder / "ca.crt");
    status = 204;
    deliver();
    test.settle();
    deliver();
    EXPECT_EQ(verdicts().size(), refused + 2);
    EXPECT_EQ(verdicts().back(), "Resilient");
}

TEST(ChaosWebhookText, HasNoMentionLinkOrMarkupOfAUser) {
    const auto message = webhookMessage(
        {"ns", "a"},
        {.run = "a-1", .verdict = run::Verdict::Failed, .message = "`<!channel>\n@all [x](y)"});
    EXPECT_THAT(base::textAt(message, "/text"), HasSubstr("\n`'‹!channel›\\n@all [x](y)`\n"));
}

}  // namespace
}  // namespace chaos::fake
