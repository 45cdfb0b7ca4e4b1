// What the live page is told, and whom its server answers. tests/e2e/all_tiers/live_page_test.cpp
// opens it in a browser.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "cli/common/yaml.h"
#include "cli/page/server.h"
#include "cli/page/state.h"
#include "e2e/support/process.h"

namespace page_test {
namespace {

using base::Json;
using testing::AllOf;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::Not;

Json parsed(const std::string& yaml) {
    return cli::parseYaml(yaml).value().front().value;
}

class PageState : public testing::Test {
  protected:
    void addPod(const std::string& name, const std::string& tier, const std::string& set,
                const std::string& zone, bool ready = true) {
        auto pod = parsed("status: {phase: Running, conditions: [{type: Ready}]}");
        pod["status"]["conditions"][0]["status"] = ready ? "True" : "False";
        pod["metadata"] = {{"name", name},
                           {"labels",
                            {{"scalableapp.dev/tier", tier},
                             {"scalableapp.dev/set", set},
                             {"topology.kubernetes.io/zone", zone}}}};
        pods_.push_back(pod);
    }

    Json state(const cli::page::Activity& activity = {}) const {
        return cli::page::stateOf({app_, pods_, cli::viewOf(app_, {.pods = pods_})}, {}, activity,
                                  {});
    }

    // "cache/sessions<web ok"
    std::vector<std::string> rows() const {
        std::vector<std::string> out;
        const auto all = state();
        for (const auto& row : all["rows"]) {
            out.push_back(base::textAt(row, "/id") + "<" + base::textAt(row, "/parent") + " " +
                          base::textAt(row, "/level"));
        }
        return out;
    }

    Json app_ = parsed(R"(
metadata: {name: shop, namespace: ns}
spec: {web: {image: "shop:1"}, zones: [{name: z2}, {name: z1}]}
status:
  conditions: [{type: CacheReady, status: "False", reason: NoPrimary, message: sessions has none}]
  cache: {summary: 1/2}
  database: {summary: 1/2, primary: pg-0}
  pooler: {}
  sets:
    - {tier: cache, id: cache, size: 1, ready: 1, primary: redis-0}
    - {tier: cache, id: sessions, size: 1, ready: 0}
    - {tier: database, id: main, size: 2, ready: 1, primary: pg-0}
)");
    std::vector<Json> pods_;
};

TEST_F(PageState, SaysWhenNoOperatorIsRunning) {
    auto view = cli::viewOf(app_, {});
    view.operator_ = {.missing = true, .remedy = "kubectl scalableapp check"};
    const auto shown = cli::page::stateOf({app_, pods_, view}, {}, {}, {});
    EXPECT_EQ(shown["verdict"], "No operator");
    EXPECT_EQ(shown["remedy"], "kubectl scalableapp check");
}

TEST_F(PageState, SaysWhenTheStatusIsOutOfDate) {
    auto view = cli::viewOf(app_, {});
    view.outOfDate = "ready pods: database has 1, not 3";
    EXPECT_EQ(cli::page::stateOf({app_, pods_, view}, {}, {}, {})["verdict"], "Status out of date");
}

TEST_F(PageState, BlamesOnlyTheSetThatFails) {
    addPod("web-a", "web", "", "z1");
    addPod("redis-0", "cache", "cache", "z1");
    addPod("sessions-0", "cache", "sessions", "z2", false);
    addPod("pooler-a", "pooler", "", "z1");
    addPod("pg-0", "database", "", "z3");
    EXPECT_THAT(rows(), ElementsAre("web< ok", "cache/cache<web ok", "cache/sessions<web down",
                                    "pooler<web ok", "database<pooler warning"));
    const auto all = state();
    EXPECT_EQ(all["zones"], Json({"z2", "z1", "z3"}));
    EXPECT_EQ(all["rows"][2]["message"], "sessions has none");
    EXPECT_EQ(all["rows"][2]["pods"][0]["state"], "Not ready");
    EXPECT_EQ(all["rows"][4]["pods"][0]["primary"], true);
}

TEST_F(PageState, ShowsALostPrimaryBeforeTheOperatorReportsIt) {
    app_["status"]["conditions"] = parsed(R"([{type: Ready, status: "True"}])");
    addPod("pg-0", "database", "", "z1", false);
    addPod("pg-1", "database", "", "z2");
    EXPECT_THAT(rows(), testing::Contains("database<pooler down"));
    EXPECT_EQ(state()["verdict"], "Degraded");
}

TEST_F(PageState, ShowsTheRegionsStateOfEachCluster) {
    app_["status"]["geo"] = parsed("{clusters: [{number: 0, state: Fenced}]}");
    EXPECT_THAT(base::dumpJson(state()), testing::HasSubstr("(Fenced, regions not in sync)"));
}

TEST_F(PageState, ShowsMovesOperationsAndChaosRuns) {
    app_["status"].update(parsed(R"(
sharding: {move: {name: shard_3, to: 2, step: Copying}}
operations: [{kind: Switchover, set: a, step: Pausing}, {kind: Backup, set: a, step: Succeeded}])"));
    const auto all = state({.chaosRuns = parsed(R"(
- {metadata: {name: r2}, spec: {fault: {type: PodKill}}, status: {phase: Observing}}
- {metadata: {name: r1}, status: {verdict: Degraded}})")});
    std::vector<std::string> titles;
    for (const auto& entry : all["inProgress"]) {
        titles.push_back(entry["title"]);
    }
    EXPECT_THAT(titles, ElementsAre("Chaos run r2: PodKill, Observing", "Switchover of a: Pausing",
                                    "shard_3 moves to cluster 2"));
    EXPECT_EQ(all["recent"][0]["title"], "Chaos run r1: Degraded");
}

TEST_F(PageState, ShowsEachKindOfEventOnceAndTheBackups) {
    app_["status"].update(parsed(R"(
backup: {earliest: monday, latest: friday}
warnings: [{tier: web, reason: NoResourceRequests, message: no requests}]
conditions: [{type: ArchiveHealthy, status: "False", reason: ArchiveStalled, message: it waits}])"));
    const auto all = state({.events = parsed(R"(
- {lastTimestamp: "1", reason: Migrating}
- {lastTimestamp: "2", reason: RollingOut, message: first}
- {lastTimestamp: "3", reason: RollingOut, message: second})")});
    ASSERT_EQ(all["recent"].size(), 2U);
    EXPECT_EQ(all["recent"][0]["text"], "second");
    EXPECT_THAT(all["backups"],
                ElementsAre("Restorable from monday to friday", "ArchiveStalled: it waits"));
    EXPECT_THAT(all["warnings"], ElementsAre("web: no requests"));
}

std::string curl(std::vector<std::string> arguments) {
    arguments.insert(arguments.begin(), {"/usr/bin/env", "curl", "-si", "--noproxy", "*"});
    return e2e::run(arguments).out;
}

TEST(PageServer, AnswersOnlyReadsWithItsTokenAndItsHost) {
    cli::page::PageServer server;
    server.publish({{"name", "shop"}});
    const auto url = server.listen(0).value();
    const auto root = url.substr(0, url.find('/', 7));
    ASSERT_THAT(url, testing::MatchesRegex("http://127.0.0.1:[0-9]+/[0-9a-f]{32}/"));

    EXPECT_THAT(curl({url}), AllOf(HasSubstr(" 200 "), HasSubstr("default-src 'none'")));
    EXPECT_THAT(curl({url + "state"}), HasSubstr("shop"));
    for (const auto& refused : std::vector<std::vector<std::string>>{
             {root + "/state"},
             {root + "/" + std::string(32, '0') + "/state"},
             {"-H", "Host: example.com" + root.substr(root.rfind(':')), url + "state"},
             {"-X", "POST", url + "state"}}) {
        EXPECT_THAT(curl(refused), AllOf(HasSubstr("HTTP/1.1 4"), Not(HasSubstr("shop"))));
    }
    const auto other = cli::page::PageServer().listen(0).value();
    EXPECT_NE(other.substr(other.size() - 33), url.substr(url.size() - 33));
}

TEST(PageServer, NamesTheRemedyForAPortInUse) {
    cli::page::PageServer first;
    const auto url = first.listen(0).value();
    const auto port = static_cast<uint16_t>(std::stoi(url.substr(url.rfind(':') + 1)));
    EXPECT_THAT(cli::page::PageServer().listen(port).error().message, HasSubstr("another --port"));
}

}  // namespace
}  // namespace page_test
