// Reports, and the statistics over several runs.
#include "chaos/report/report.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <format>
#include <fstream>
#include <limits>

#include "chaos/model/kinds.h"
#include "chaos/report/findings.h"
#include "chaos/report/schedule_history.h"
#include "chaos/report/series.h"
#include "chaos/report/statistics.h"
#include "chaos/support/cluster.h"
#include "chaos/support/samples.h"

namespace {

using namespace chaos;
using base::Json;

// `starvedSeconds`: for how long the probe gets no CPU during the fault.
Json zoneOutage(int64_t starvedSeconds = 0) {
    fake::Cluster cluster;
    cluster.addApp("shop", 6, true);
    cluster.addBudget("shop", 3);
    cluster.traffic = [starvedSeconds](probe::Second& second) {
        if (second.second >= 15 && second.second < 15 + starvedSeconds) {
            second.lateMs = 900;
        }
        if (second.second >= 13 && second.second < 15) {
            fake::fail(second, 12, probe::Outcome::Connect);
            second.firstErrorMs = second.second * 1000 + 200;
            second.lastErrorMs = second.second * 1000 + 900;
        }
    };
    cluster.experiment(
        "zone", {{"app", "shop"},
                 {"target", {{"zone", "z2"}}},
                 {"fault", {{"type", "ZoneOutage"}, {"durationSeconds", 20}}},
                 {"load", {{"requestsPerSecond", 50}}},
                 {"safety", {{"maxTargets", 3}}},
                 {"expectations", {{"webErrorPercent", 0}, {"redundancyRestoredSeconds", 60}}}});
    cluster.drive();
    auto run = cluster.runs().at(0);
    auto status = api::statusIn<run::Status>(run);
    status.measurements->views.push_back(
        {.name = "web-z2", .requests = 105, .failed = 77, .failedBefore = 1});
    run["status"] = api::toJson(status);
    return run;
}

// Left where REPORT_DIR says, for people and for the schema's check.
void keep(const std::string& name, const std::string& text) {
    std::ofstream(std::string(REPORT_DIR) + "/" + name) << text;
}

TEST(Report, EveryFormatWarnsOfAStarvedObserverBeforeTheVerdict) {
    auto formats = [](const Json& run) {
        const auto document = report::document(run);
        const auto page = report::html(document);
        const Json series{{"runs", Json::array({document})}};
        const auto verdict = base::textAt(document, "/verdict");
        // Each with the first place at which it shows the verdict.
        return std::vector<std::pair<std::string, std::string>>{
            {report::text(document), verdict},
            {base::dumpJson(document), verdict},
            {page.substr(page.find("<body")), verdict},
            {report::junit({document}), "<testcase"},
            {report::seriesText(series), verdict},
            {base::dumpJson(run.at("status").at("timeline")), verdict}};
    };
    for (const auto& [text, verdict] : formats(zoneOutage(15))) {
        ASSERT_NE(text.find(verdict), std::string::npos) << text;
        EXPECT_LT(text.find("the probe missed 15 of"), text.find(verdict)) << text;
    }
    for (const auto& [text, verdict] : formats(zoneOutage(1))) {
        EXPECT_EQ(text.find("starved"), std::string::npos) << text;
    }
}

// With all that a run can say about the whole application.
Json leftBroken(Json object) {
    auto status = api::statusIn<run::Status>(object);
    const run::Harm harm{.message = "every request fails"};
    status.verdict = run::Verdict::Failed;
    status.reason = "NotRecovered";
    status.reasons = {"it does not work again"};
    status.grades = {run::Grade::Broken};
    status.findings = {
        {"JobsLost", "37 <i>jobs", "acknowledge later", "docs/findings.md#jobslost"}};
    status.caveats = {"a doubt"};
    status.newTemplateHash = "after";
    status.recovery = {
        .harm = {harm},
        .repairs = {{.harm = harm, .replaced = 3, .outcome = run::RepairOutcome::DidNotHelp}},
        .closing = run::Closing{.outcome = run::ClosingOutcome::Failed,
                                .counts = {{"done", "order", 534, 571, 580}}},
        .harmRemains = true};
    object["status"] = api::toJson(status);
    return object;
}

TEST(Report, EveryFormatHasTheFindingsAndCaveats) {
    const auto object = leftBroken(zoneOutage());
    const auto document = report::document(object);
    const auto page = report::html(document);
    const auto history = report::historyDocument(Json::object(), {object});
    const std::vector markup{page.substr(0, page.find("<details")), report::junit({document}),
                             report::historyHtml(history)};
    auto all = markup;
    all.insert(all.end(),
               {report::text(document), base::dumpJson(document), base::dumpJson(history),
                report::seriesText({{"runs", Json::array({document})}})});
    for (const char* part :
         {"JobsLost", "37 ", "acknowledge later", "docs/findings.md#jobslost", "a doubt"}) {
        EXPECT_THAT(all, testing::Each(testing::HasSubstr(part)));
    }
    EXPECT_THAT(markup, testing::Each(testing::Not(testing::HasSubstr("<i>"))));
}

TEST(Report, SaysWhatIsStillBrokenAndWhatWasTried) {
    const auto document = report::document(leftBroken(zoneOutage()));
    const auto page = report::html(document);
    const std::vector shown{report::text(document), page.substr(0, page.find("<details"))};
    for (const char* part :
         {"every request fails", "3, which did not help", " to after",
          "order: 534 counted, 571 of 580 journeys succeeded",
          "kubectl scalableapp restart shop -n ns", "reasons.md#chaos-verdicts"}) {
        EXPECT_THAT(shown, testing::Each(testing::HasSubstr(part)));
    }
    EXPECT_THAT(page, testing::HasSubstr("<li class=\"broken\">it does not work again"));
    EXPECT_THAT(report::junit({document}), testing::HasSubstr("failures=\"1\""));
}

TEST(Report, OnePageHoldsEverythingAndFetchesNothing) {
    const auto object = zoneOutage();
    auto document = report::document(object);
    auto page = report::html(document);
    keep("report.html", page);
    keep("report.json", base::dumpJsonPretty(report::document(leftBroken(object))));
    for (const char* part :
         {"ZoneOutage of shop in z2", "<svg", "Predicted and observed", "class=\"bad\"",
          "class=\"fault\"", ">reverted", "z3", "web-z2</td>"}) {
        EXPECT_NE(page.find(part), std::string::npos) << part;
    }
    // One request that gets through ends no outage: only the longest time without an answer is told.
    EXPECT_EQ(page.find("answered well"), std::string::npos);
    // The moment at which all was whole is told once, and the drawing for phones has its own size.
    EXPECT_EQ(page.find("whole, after"), std::string::npos);
    for (const char* part : {"viewBox=\"0 0 1100", "viewBox=\"0 0 400", ">99 % below<"}) {
        EXPECT_NE(page.find(part), std::string::npos) << part;
    }
    for (const char* outside : {"http://", "src=", "@import", "url("}) {
        auto found = page.find(outside);
        // The name space of SVG is a name, no address that is fetched; the target's own address is
        // part of nothing here.
        while (found != std::string::npos && page.compare(found, 18, "http://www.w3.org/") == 0) {
            found = page.find(outside, found + 1);
        }
        EXPECT_EQ(found, std::string::npos) << outside;
    }
    auto begin = page.find("id=\"report\">") + 12;
    auto embedded = base::parseJson(page.substr(begin, page.find("</script>", begin) - begin));
    ASSERT_TRUE(embedded);
    EXPECT_EQ(*embedded, document);
}

TEST(Report, LeadsWithHowLongErrorsLastedAndTheirWorstFiveSeconds) {
    const auto document = report::document(zoneOutage());
    const std::string summary =
        "errors lasted 1.7 s; 9.60 % of the requests failed in the worst 5 s (24 of 250)";
    for (const auto& text :
         {report::text(document), report::html(document), report::junit({document})}) {
        EXPECT_LT(text.find(summary), text.find("webErrorPercent")) << text.substr(0, 400);
    }
}

TEST(Report, OfASeriesHoldsEveryRunAndWhatTheyProveTogether) {
    fake::Cluster cluster;
    cluster.addApp("shop", 6, true);
    cluster.addBudget("shop", 3);
    cluster.experiment("kill", {{"app", "shop"},
                                {"runs", 2},
                                {"control", true},
                                {"fault", {{"type", "PodKill"}}},
                                {"load", {{"requestsPerSecond", 50}}},
                                {"expectations", {{"webErrorPercent", 1}}}});
    cluster.drive(6000);
    auto experiment = cluster.server->all(kChaosExperiments).at(0);
    experiment["status"]["regression"] = {{"verdict", "Same"}, {"message", "2 of 2, as before"}};
    auto document = report::seriesDocument(experiment, cluster.runs());
    keep("series.json", base::dumpJsonPretty(document));
    EXPECT_EQ(document["schema"], "scalableapp.dev/chaos-series/v1");
    ASSERT_EQ(document["runs"].size(), 3U);
    EXPECT_EQ(document["runs"][0]["name"], "kill-1-r0") << "the control run";
    EXPECT_EQ(document["statistics"]["judged"], 2);
    EXPECT_EQ(document["regression"]["verdict"], "Same");
}

TEST(Report, RunsThatWereNeverWholeAreNotLeftOutOfTheSeriesWords) {
    auto run = [](int64_t ordinal, std::optional<int64_t> took) {
        Json out{{"metadata", {{"name", "kill-1-" + std::to_string(ordinal)}}},
                 {"spec", {{"generation", 1}, {"ordinal", ordinal}}},
                 {"status", {{"verdict", took ? "Resilient" : "Degraded"}}}};
        if (took) {
            out["status"]["measurements"]["wholeAfterDeleteMilliseconds"] = *took;
        }
        return out;
    };
    const Json experiment{{"metadata", {{"name", "kill"}, {"generation", 1}}}};
    auto said = [&](const std::vector<Json>& runs) {
        return report::seriesText(report::seriesDocument(experiment, runs));
    };
    EXPECT_NE(said({run(1, 2000), run(2, 3000)}).find("3.0 s at most\n"), std::string::npos);
    auto text = said({run(1, 2000), run(2, std::nullopt), run(3, 3000)});
    EXPECT_NE(text.find("3.0 s at most; this leaves out 1 of 3 runs, in which no recovery"),
              std::string::npos)
        << text;
}

TEST(Report, WhatPeopleWroteCannotBreakThePage) {
    auto run = zoneOutage();
    run["status"]["reasons"][0] = "</script><script>alert(1)</script>\x01";
    run["metadata"]["name"] = "<b>\"&'";
    auto document = report::document(run);
    auto page = report::html(document);
    EXPECT_EQ(page.find("<script>alert"), std::string::npos);
    EXPECT_EQ(page.find("<b>\"&"), std::string::npos);
    EXPECT_EQ(report::junit({document}).find('\x01'), std::string::npos);
}

TEST(Report, ForABuildServerInconclusiveIsNoPass) {
    auto document = report::document(zoneOutage());
    document["verdict"] = "Failed";
    document["reasons"] = {"webErrorPercent 0 is broken during the fault: 3 %",
                           "redundancyRestoredSeconds 60 holds: ..."};
    document["grades"] = {"Broken", "Holds"};
    auto text = report::junit({document});
    EXPECT_NE(text.find("tests=\"2\" failures=\"1\" errors=\"0\""), std::string::npos) << text;
    document["verdict"] = "Inconclusive";
    text = report::junit({document});
    EXPECT_NE(text.find("tests=\"1\" failures=\"0\" errors=\"1\""), std::string::npos) << text;
}

// Returns the report of a failed run. A run of 0.8 has no grades.
Json failedRun(std::vector<std::string> reasons, std::vector<run::Grade> grades) {
    run::Status status;
    status.verdict = run::Verdict::Failed;
    status.reasons = std::move(reasons);
    status.grades = std::move(grades);
    return report::document({{"status", api::toJson(status)}});
}

TEST(Report, MarksEachReasonByItsGradeAndNotByItsWords) {
    using enum run::Grade;
    const auto document =
        failedRun({"a", "b", "c", "d", "e is broken"}, {Broken, Broken, Narrowly, Unknown, Holds});
    EXPECT_EQ(document["grades"],
              Json::array({"Broken", "Broken", "Narrowly", "Unknown", "Holds"}));
    EXPECT_THAT(report::html(document),
                testing::HasSubstr(R"(<li class="broken">b</li><li class="broken">c</li>)"
                                   R"(<li class="open">d</li><li class="holds">e is broken</li>)"));
    const auto xml = report::junit({document});
    EXPECT_THAT(xml, testing::HasSubstr(R"(tests="5" failures="3" errors="1")"));
    EXPECT_THAT(xml, testing::HasSubstr(R"(<error message="d"/>)"));
}

TEST(Report, GuessesTheGradesOfARunThatStoredNone) {
    for (const auto& [reason, mark] :
         {std::pair("the tier had not recovered by the end: 1 of 3 pods ready", "broken"),
          {"lostWrites 0 is broken: 2 of 80 acknowledged writes were lost", "broken"},
          {"lostWrites 0 is not known: the ledger did not read its records back", "open"},
          {"it is not known whether the application recovers", "open"},
          {"no journey order ended after the fault began", "open"},
          {"closing check jobs did not run, because the application does not work", "open"},
          {"closing check jobs has no result", "open"},
          {"the tier had recovered 4.2 s after the delete", "holds"}}) {
        const auto document =
            failedRun({"maxErrorSeconds 5 is broken: errors lasted 40 s", reason}, {});
        EXPECT_FALSE(document.contains("grades"));
        EXPECT_THAT(report::html(document),
                    testing::HasSubstr(std::format("<li class=\"{}\">{}</li>", mark, reason)));
    }
}

TEST(Report, NamesThePodsThatARepairReplaced) {
    using enum run::HarmKind;
    for (const auto& [harm, label] :
         {std::pair(run::Harm{.kind = WebPods}, "web pods replaced"),
          {{.kind = Workers}, "worker pods replaced"},
          {{.kind = Workers, .worker = "mail"}, "pods of mail replaced"},
          {{.kind = WorkerPods, .worker = "mail"}, "pods of mail replaced"}}) {
        run::Status status;
        status.recovery = run::Recovery{.repairs = {{.harm = harm}}};
        EXPECT_EQ(report::recoveryLines(status).at(0).first, label);
    }
}

TEST(Report, ARunThatGoesOnHasOneToo) {
    Json run{{"metadata", {{"name", "x"}, {"namespace", "ns"}}}, {"spec", {{"app", "shop"}}}};
    auto document = report::document(run);
    EXPECT_EQ(document["verdict"], "Inconclusive");
    EXPECT_FALSE(report::html(document).empty());
    EXPECT_FALSE(report::text(document).empty());
}

TEST(Report, APictureOfWhatIsNoNumberLeavesItOut) {
    Json document{{"series",
                   {{"startedAt", "2026-11-21T17:00:00Z"},
                    {"stepSeconds", 1},
                    {"sent", {50, "x", nullptr}},
                    {"failed", {"x", 1}},
                    {"p50Microseconds", {900, Json::object()}},
                    {"p99Microseconds", {false, 2000}}}}};
    auto picture = report::timelinePicture(report::Report(document));
    EXPECT_NE(picture.find("class=\"good\""), std::string::npos) << picture;
    EXPECT_NE(picture.find("class=\"blind\""), std::string::npos) << picture;
    for (int step : {0, -1}) {
        document["series"]["stepSeconds"] = step;
        EXPECT_EQ(report::timelinePicture(report::Report(document)), "") << step;
    }
}

TEST(Statistics, TheBoundIsTheKnownOne) {
    // 1 - 0.05^(1/n) without a failure; two of Clopper and Pearson's own kind with some.
    EXPECT_NEAR(report::failureBound(0, 10), 0.2589, 0.0001);
    EXPECT_NEAR(report::failureBound(0, 59), 0.0495, 0.0001);
    EXPECT_NEAR(report::failureBound(1, 10), 0.3942, 0.0001);
    EXPECT_NEAR(report::failureBound(5, 10), 0.7776, 0.0001);
    EXPECT_EQ(report::failureBound(0, 0), 1);
    EXPECT_EQ(report::failureBound(3, 3), 1);
}

TEST(Statistics, MoreRunsNeverProveLess) {
    for (int64_t runs = 1; runs < 100; ++runs) {
        EXPECT_LT(report::failureBound(0, runs + 1), report::failureBound(0, runs));
        EXPECT_GT(report::failureBound(1, runs + 1), report::failureBound(0, runs + 1));
    }
}

TEST(Statistics, LeavesOutWhatProvesNothing) {
    auto run = [](const char* verdict, int64_t took, bool control = false) {
        return Json{
            {"spec", {{"withoutFault", control}}},
            {"status",
             {{"verdict", verdict}, {"measurements", {{"wholeAfterDeleteMilliseconds", took}}}}}};
    };
    auto all =
        report::statistics({run("Resilient", 1000), run("Resilient", 3000), run("Failed", 9000),
                            run("Inconclusive", 1), run("Resilient", 2, true)});
    EXPECT_EQ(all.judged, 3);
    EXPECT_EQ(all.resilient, 2);
    EXPECT_EQ(all.inconclusive, 1);
    EXPECT_EQ(all.p50Milliseconds, 3000);
    EXPECT_EQ(all.p95Milliseconds, 9000);
    EXPECT_EQ(all.maxMilliseconds, 9000);
}

TEST(Statistics, CountsThatContradictEachOtherAreMadeToFit) {
    constexpr auto kMost = std::numeric_limits<int64_t>::max();
    auto read = [](int64_t judged, int64_t resilient) {
        auto all = report::withConsistentCounts({.judged = judged, .resilient = resilient});
        return std::pair(all.judged, all.resilient);
    };
    EXPECT_EQ(read(7, 5), std::pair(int64_t{7}, int64_t{5}));
    EXPECT_EQ(read(7, kMost), std::pair(int64_t{7}, int64_t{7}));
    EXPECT_EQ(read(-1, -1), std::pair(int64_t{0}, int64_t{0}));
    // One run more than that is a number as well.
    EXPECT_LT(read(kMost, 0).first, kMost);
}

Statistics set(int64_t failed, int64_t judged, int64_t p50, int64_t p95) {
    Statistics out;
    out.judged = out.recovered = judged;
    out.resilient = judged - failed;
    out.p50Milliseconds = p50;
    out.p95Milliseconds = p95;
    return out;
}

TEST(Regression, IsWorseOnlyWhereChanceIsNoExcuse) {
    auto verdict = [](const Statistics& accepted, const Statistics& now) {
        return api::word(report::compare(accepted, now).verdict);
    };
    auto before = set(0, 20, 2000, 3000);
    EXPECT_EQ(verdict(before, set(0, 20, 2000, 3000)), "Same");
    EXPECT_EQ(verdict(before, set(1, 20, 2000, 3000)), "Same") << "one of twenty may be chance";
    EXPECT_EQ(verdict(before, set(5, 20, 2000, 3000)), "Worse");
    EXPECT_EQ(verdict(set(5, 20, 2000, 3000), before), "Better");
    EXPECT_EQ(verdict(before, set(0, 20, 3001, 4000)), "Worse");
    EXPECT_EQ(verdict(before, set(0, 20, 1000, 1900)), "Better");
    EXPECT_EQ(verdict(before, set(4, 4, 9000, 9000)), "Unknown") << "too few to say";
    EXPECT_EQ(verdict(set(0, 4, 1, 1), before), "Unknown");
}

TEST(Regression, TheExactTestIsTheKnownOne) {
    // The lady tasting tea, 3 of 4 right: 0.2429 (Fisher, "The design of experiments", 1935).
    EXPECT_NEAR(report::fisher(1, 4, 3, 4), 0.2429, 0.0001);
    EXPECT_NEAR(report::fisher(0, 4, 4, 4), 1.0 / 70, 0.0001);
    EXPECT_EQ(report::fisher(0, 10, 0, 10), 1);
}

}  // namespace
