// The plugin's lists of tiers follow from plan::Tier.
#include "cli/common/tier_lists.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "cli/common/yaml.h"
#include "cli/page/rows.h"

namespace tier_lists_test {
namespace {

using base::Json;
using testing::Contains;
using testing::ElementsAre;
using testing::Not;

// The status has no part for this tier, so the part `jobs` stands in for it.
std::vector<plan::TierRow> searchRows(const Json& /*app*/, const api::AppStatus& status) {
    return plan::rowIfReported(status, "jobs", {.title = "Search", .engine = "Lucene"});
}

std::vector<plan::Tier> withSearchTier(plan::PodRole role) {
    plan::Tier search{};
    search.name = "search";
    search.condition = "SearchReady";
    search.pods = plan::TierPods{.role = role};
    search.diagram = plan::TierDiagram{.after = {"queue", "web"}, .rows = searchRows};
    auto out = plan::tiers();
    out.insert(out.begin(), search);
    return out;
}

// "ID<PARENT TITLE (ENGINE)"
std::vector<std::string> pageRows(const std::string& status,
                                  const std::vector<plan::Tier>& tiers = plan::tiers()) {
    const auto app =
        cli::parseYaml("spec: {web: {image: shop}}\nstatus:" + status).value().front().value;
    std::vector<std::string> out;
    for (const auto& row : cli::page::rowsOf({app, {}, cli::viewOf(app, {})}, {}, tiers)) {
        out.push_back(base::textAt(row, "/id") + "<" + base::textAt(row, "/parent") + " " +
                      base::textAt(row, "/title") + " (" + base::textAt(row, "/engine") + ")");
    }
    return out;
}

TEST(TierLists, KeepTheOrderOfHelp) {
    EXPECT_THAT(cli::tiersWithLogs(), ElementsAre("web", "canary", "workers", "migration", "jobs",
                                                  "database", "cache", "queue", "loadBalancer",
                                                  "cdn", "pooler", "backup", "sharding", "bucket"));
    EXPECT_THAT(cli::restartableTiers(),
                ElementsAre("web", "canary", "workers", "database", "sharding", "pooler", "cache",
                            "queue", "bucket", "loadBalancer", "cdn"));
}

TEST(TierLists, GiveTheDefaultsOfLogsAndRestart) {
    EXPECT_THAT(cli::applicationTiers(),
                ElementsAre("web", "canary", "workers", "migration", "jobs"));
    EXPECT_THAT(cli::proxyTiers(), ElementsAre("cdn", "loadBalancer"));
    EXPECT_EQ(cli::selectorOfTiers(cli::programTiers()),
              "scalableapp.dev/tier in (web,canary,workers)");
}

TEST(TierLists, SayHowServersAreRestarted) {
    for (const std::string tier : {"database", "sharding", "pooler", "cache", "queue", "bucket"}) {
        EXPECT_EQ(cli::podsOfTier(tier).role, plan::PodRole::Server) << tier;
        EXPECT_EQ(cli::podsOfTier(tier).statefulSets, tier != "pooler") << tier;
    }
    EXPECT_EQ(cli::podsOfTier("run").role, plan::PodRole::Support);
}

TEST(TierLists, IncludeANewTierByItsRole) {
    const auto server = withSearchTier(plan::PodRole::Server);
    EXPECT_THAT(cli::tiersWithLogs(server), Contains("search"));
    EXPECT_THAT(cli::restartableTiers(server), Contains("search"));
    EXPECT_THAT(cli::applicationTiers(server), Not(Contains("search")));
    const auto task = withSearchTier(plan::PodRole::Task);
    EXPECT_THAT(cli::applicationTiers(task), Contains("search"));
    EXPECT_THAT(cli::restartableTiers(task), Not(Contains("search")));
}

TEST(TierLists, ThePageShowsANewTier) {
    const auto tiers = withSearchTier(plan::PodRole::Server);
    EXPECT_THAT(pageRows(" {jobs: {}}", tiers),
                ElementsAre("web< Web (shop)", "search<web Search (Lucene)"));
    EXPECT_THAT(pageRows(" {loadBalancer: {replicas: 0}}", tiers), ElementsAre("web< Web (shop)"));
}

TEST(TierLists, ThePageShowsAllTiersInTheOrderOfARequest) {
    const auto* status = R"(
  cdn: {}
  loadBalancer: {replicas: 2}
  pooler: {}
  queue: {}
  workers: {}
  sharding: {shards: [{name: shard_0, cluster: 0}, {name: shard_1, cluster: 1}]}
  sets:
    - {tier: database, id: main}
    - {tier: sharding, id: s1}
    - {tier: cache, id: cache}
    - {tier: cache, id: sessions}
)";
    EXPECT_THAT(pageRows(status),
                ElementsAre("cdn< Edge cache (nginx)", "loadBalancer<cdn Load balancer (HAProxy)",
                            "web<loadBalancer Web (shop)", "cache/cache<web Cache (Redis)",
                            "cache/sessions<web Sessions (Redis)", "pooler<web Pooler (PgBouncer)",
                            "database<pooler Database (PostgreSQL: shard_0)",
                            "sharding/s1<pooler Cluster 1 (PostgreSQL: shard_1)",
                            "queue<web Queue (RabbitMQ)", "workers<queue Workers ()"));
}

}  // namespace
}  // namespace tier_lists_test
