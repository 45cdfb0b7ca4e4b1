// How `chaos suite` judges its runs, and how it prints the scorecard.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "cli/chaos/suite/formats.h"
#include "cli/chaos/suite/scorecard.h"
#include "cli/common/yaml.h"
#include "e2e/support/process.h"

namespace cli::suite {
namespace {

using base::Json;
using testing::ContainsRegex;
using testing::HasSubstr;
using testing::Not;

// `more`: further fields of the run's status, as a YAML flow mapping.
Row rowWith(const std::string& name, const char* verdict, const char* reason,
            const std::string& more = "{}") {
    Json status{
        {"verdict", verdict}, {"reason", reason}, {"reasons", Json::array({"because of " + name})}};
    status.update(parseYaml(more)->front().value);
    return rowOfRun({.name = name, .action = "kill it", .spec = {}},
                    {{"metadata", {{"name", name + "-1"}}}, {"status", status}});
}

Scorecard cardWith(std::vector<Row> rows) {
    return {.namespace_ = "ns",
            .app = "shop",
            .startedAt = "2026-01-31T12:00:00Z",
            .rows = std::move(rows)};
}

Scorecard mixedCard() {
    return cardWith(
        {rowWith(
             "web-pod", "Resilient", "AllHold",
             "{targets: [{name: shop-web-a}], measurements: {errors: {lastedMilliseconds: 300}}}"),
         rowWith("database-primary", "Failed", "LostWrites",
                 "{measurements: {errors: {lastedMilliseconds: 2000}, writes: "
                 "{longestGapMilliseconds: 1600, lost: 3}}}"),
         rowWith("queue-primary", "Inconclusive", "NotReadBack",
                 "{measurements: {messages: {longestGapMilliseconds: 100}}}"),
         rowWith("node", "Inconclusive", "FaultNotSupported")});
}

// Evaluates a Python expression on the parsed document, `root`.
std::string askXml(const std::string& xml, const std::string& expression) {
    const auto result = e2e::run({"python3", "-c",
                                  "import sys, xml.etree.ElementTree as E; root = "
                                  "E.parse(sys.stdin.buffer).getroot(); print(" +
                                      expression + ", end='')"},
                                 xml);
    EXPECT_TRUE(result.ok()) << result.err << xml;
    return result.out;
}

TEST(SuiteScorecard, ARefusalIsSkippedButARunThatProvedNothingIsNot) {
    for (const char* reason : {"FaultNotSupported", "BelowMinimum", "BlastRadius", "NoDatabase"}) {
        const auto row = rowWith("node", "Inconclusive", reason);
        EXPECT_EQ(row.outcome, Outcome::Skipped) << reason;
        EXPECT_EQ(row.reason, reason);
        EXPECT_THAT(row.details, testing::ElementsAre("because of node"));
    }
    for (const char* reason : {"SteadyStateNotMet", "ProbeBlind", "Aborted", "OfALaterRelease"}) {
        EXPECT_EQ(rowWith("node", "Inconclusive", reason).outcome, Outcome::Inconclusive) << reason;
    }
}

TEST(SuiteScorecard, PassesOnlyIfSomethingRanAndEverythingThatRanHeld) {
    const auto held = rowWith("a", "Resilient", "AllHold");
    const auto refused = rowWith("b", "Inconclusive", "NoTarget");
    EXPECT_EQ(verdictOf(cardWith({held, refused})), Outcome::Resilient);
    EXPECT_EQ(verdictOf(cardWith({refused})), Outcome::Inconclusive);
    EXPECT_EQ(verdictOf(cardWith({held, rowWith("c", "Degraded", "RestoredLate")})),
              Outcome::Degraded);
    EXPECT_EQ(verdictOf(cardWith({held, rowWith("c", "Inconclusive", "ProbeBlind")})),
              Outcome::Inconclusive);
    EXPECT_EQ(verdictOf(mixedCard()), Outcome::Failed);
    auto stopped = cardWith({held});
    stopped.stopped = "not Ready";
    EXPECT_EQ(verdictOf(stopped), Outcome::Inconclusive);
}

TEST(SuiteScorecard, OneUnknownLossMakesTheTotalUnknown) {
    const auto two = rowWith("a", "Failed", "LostWrites", "{measurements: {writes: {lost: 2}}}");
    const auto unread = rowWith("b", "Inconclusive", "NotReadBack", "{measurements: {writes: {}}}");
    EXPECT_EQ(totalsOf(cardWith({two, two})).lostWrites.count, 4);
    EXPECT_EQ(totalsOf(cardWith({two, unread, two})).lostWrites.count, std::nullopt);
    EXPECT_EQ(totalsOf(cardWith({unread, two})).lostWrites.count, std::nullopt);
}

TEST(SuiteScorecard, SaysWhetherALoadStepMovedTheAutoscaler) {
    EXPECT_THAT(
        rowWith("a", "Resilient", "AllHold", "{scaling: {before: 3, peak: 7}}").details.back(),
        HasSubstr("from 3 to 7"));
    EXPECT_THAT(
        rowWith("a", "Resilient", "AllHold", "{scaling: {before: 3, peak: 3}}").details.back(),
        HasSubstr("added no pods"));
}

TEST(SuiteScorecard, AsText) {
    const auto text = scorecardAs(mixedCard(), "text");
    for (const char* pattern :
         {"^Chaos suite of shop in ns: Failed\n",
          "1 held, 1 did not hold, 1 inconclusive, 1 skipped",
          "total outage: 2.3 s\n  writes lost: 3\n  messages lost: unknown",
          "web-pod +Resilient +0.3 s +- +- +-\n", "database-primary +Failed +2.0 s +1.6 s +3 +-\n",
          "run web-pod-1; targets: shop-web-a",
          "node: Skipped .FaultNotSupported.\n.*\n  because of node"}) {
        EXPECT_THAT(text, ContainsRegex(pattern));
    }
}

TEST(SuiteScorecard, AsJsonAndYaml) {
    const auto json = *base::parseJson(scorecardAs(mixedCard(), "json"));
    EXPECT_EQ(parseYaml(scorecardAs(mixedCard(), "yaml"))->front().value, json);
    EXPECT_EQ(json.at("verdict"), "Failed");
    EXPECT_EQ(
        base::dumpJson(json.at("totals")),
        R"({"held":1,"broken":1,"inconclusive":1,"skipped":1,"outageMilliseconds":2300,"lostWrites":3,"lostMessages":null})");
    EXPECT_FALSE(json.at("experiments").at(0).contains("lostWrites")) << "it wrote nothing";
    EXPECT_EQ(base::intAt(json, "/experiments/1/writeGapMilliseconds"), 1600);
    EXPECT_EQ(base::textAt(json, "/experiments/3/result"), "Skipped");
}

TEST(SuiteScorecard, WarnsOfAStarvedObserverBeforeTheVerdict) {
    const auto card =
        cardWith({rowWith("zone", "Resilient", "AllHold",
                          "{measurements: {during: {seconds: 6, missingSeconds: 4}}}")});
    for (const auto& [format, verdict] : {std::pair("text", "Resilient"),
                                          {"json", "Resilient"},
                                          {"yaml", "Resilient"},
                                          {"html", "<header>"},
                                          {"junit", "<testcase"}}) {
        const auto shown = scorecardAs(card, format);
        ASSERT_THAT(shown, HasSubstr(verdict));
        EXPECT_LT(shown.find("zone: the figures are incomplete"), shown.find(verdict)) << shown;
        EXPECT_THAT(scorecardAs(mixedCard(), format), Not(HasSubstr("starved")));
    }
    EXPECT_EQ(askXml(scorecardAs(card, "junit"), "root.find('.//property').get('name')"),
              "warning");
}

TEST(SuiteScorecard, AsHtml) {
    const auto html = scorecardAs(mixedCard(), "html");
    for (const char* part :
         {"<title>Chaos suite of shop: Failed</title>", "<b>1 of 4</b>", "<b>2.3 s</b>",
          "<td>node</td><td>Skipped</td>", "<li>because of node</li>", "</html>"}) {
        EXPECT_THAT(html, HasSubstr(part));
    }
}

TEST(SuiteScorecard, AsJunit) {
    const auto xml = scorecardAs(mixedCard(), "junit");
    EXPECT_EQ(askXml(xml, "*map(root[0].get, ['tests', 'failures', 'errors', 'skipped'])"),
              "4 1 1 1");
    EXPECT_EQ(askXml(xml, "*(case[0].tag for case in root[0])"),
              "system-out failure error skipped");
    EXPECT_THAT(askXml(xml, "root[0][1][1].text"), HasSubstr("writes lost: 3"));
}

TEST(SuiteScorecard, JunitHasAnErrorIfNothingRan) {
    const auto xml = scorecardAs(cardWith({rowWith("node", "Inconclusive", "NoTarget")}), "junit");
    EXPECT_EQ(askXml(xml, "root[0].get('errors'), root.find('.//error').get('message')"),
              "1 Incomplete: No experiment ran.");
}

TEST(SuiteScorecard, TextFromTheClusterStaysText) {
    const std::string markup = "<i a=\"b\">&amp;']]></i>";
    const Row row{.name = markup,
                  .action = markup,
                  .outcome = Outcome::Failed,
                  .reason = markup,
                  .details = {markup},
                  .run = markup,
                  .targets = {markup}};
    const Scorecard card{
        .namespace_ = markup, .app = markup, .startedAt = markup, .rows = {row}, .stopped = markup};
    const auto html = scorecardAs(card, "html");
    EXPECT_THAT(html, Not(HasSubstr("<i ")));
    EXPECT_THAT(html, HasSubstr("<li>&lt;i a=&quot;b&quot;&gt;&amp;amp;"));
    const auto xml = scorecardAs(card, "junit");
    EXPECT_EQ(askXml(xml, "root.find('.//failure').get('message')"), markup + ": " + markup);
    EXPECT_EQ(askXml(xml, "root.find('.//i')"), "None");
}

TEST(SuiteSurge, ReportsWhatWasServedAndItsShareOfTheErrorBudget) {
    const auto run = *base::parseJson(R"({"spec": {"load": {"requestsPerSecond": 50}},
        "status": {"verdict": "Failed", "measurements": {
            "during": {"failed": 1000}, "after": {"failed": 296},
            "loadStep": {"sentPerSecond": 250, "servedPerSecond": 60,
                         "errorsAfterMilliseconds": 30000, "errorsEnded": false}}}})");
    auto card = cardWith({rowOfRun({.name = "surge", .action = "", .spec = {}}, run)});
    chargeErrorBudget(Json::object(), card);
    EXPECT_THAT(scorecardAs(card, "text"), ContainsRegex("60 of 250 requests .* at least 30.0 s"));
    EXPECT_THAT(scorecardAs(card, "text"), Not(HasSubstr("budget")));
    chargeErrorBudget({{"spec", {{"monitoring", {{"availabilityTarget", "99.99"}}}}}}, card);
    EXPECT_THAT(scorecardAs(card, "text"), HasSubstr("it cost 10 % of the error budget"));
    EXPECT_THAT(scorecardAs(card, "json"), ContainsRegex("errorBudgetPercent.: ?10"));
}

}  // namespace
}  // namespace cli::suite
