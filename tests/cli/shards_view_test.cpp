// What the plugin says about shards, and the test vectors of docs/sharding.md.
#include "cli/database/shards_view.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <fstream>
#include <regex>

namespace {

using testing::HasSubstr;

api::ScalableApp withShards(int64_t clusters, const std::vector<int64_t>& rates) {
    api::ScalableApp app;
    app.name = "shop";
    auto& sharding = app.database.emplace().sharding.emplace();
    app.database->pooler.emplace();  // as the parser adds it
    sharding.logicalShards = std::ssize(rates);
    sharding.clusters = clusters;
    for (size_t shard = 0; shard < rates.size(); ++shard) {
        app.status.sharding.edit().shards.push_back({.name = "shard_" + std::to_string(shard),
                                                     .cluster = 0,
                                                     .sizeMiB = 100 + shard,
                                                     .transactionsPerSecond = rates[shard]});
    }
    return app;
}

TEST(ShardKeys, AreThoseOfTheDocumentedVectors) {
    std::ifstream page(PROJECT "/docs/sharding.md");
    const std::regex vector(R"(\| `(.*)` \| (integer|text|uuid) \| .* \| (\d+) \|)");
    int found = 0;
    std::smatch parts;
    for (std::string line; std::getline(page, line);) {
        if (std::regex_match(line, parts, vector)) {
            const auto place = cli::shardOfKey(
                parts[1], parts[2] == "text" ? cli::KeyType::Text : cli::KeyType::Guess, 24);
            EXPECT_EQ(place.type + " " + std::to_string(place.shard), parts.format("$2 $3"))
                << line;
            ++found;
        }
    }
    EXPECT_GE(found, 6);
}

TEST(ShardsView, NamesAHotShardWithTheLinesThatIsolateIt) {
    EXPECT_THAT(
        cli::shardsText(withShards(1, {10, 400, 30, 20})),
        HasSubstr("shard_1 is hot. For a cluster of its own, set in `database.sharding`:\n"
                  "  clusters: 2\n  placement:\n    - {shard: 1, cluster: 1, dedicated: true}\n"));
    EXPECT_EQ(cli::hotShard(withShards(1, {300, 400, 250, 310})), "");
    EXPECT_EQ(cli::hotShard(withShards(1, {0, 4, 0, 0})), "");
}

TEST(ShardsView, ShowsThePools) {
    EXPECT_THAT(cli::shardsText(withShards(1, {0, 0, 0, 0})),
                HasSubstr("20 connections for `app`, and 6 for each shard on cluster 0\n"));
}

TEST(ShardsView, SaysWhatAFurtherClusterWouldMove) {
    EXPECT_EQ(cli::text("shop", cli::shardMoves(withShards(2, {0, 0, 0, 0}))),
              "shop\n"
              "  ~ change Shard shard_2: moves 102 MiB from cluster 0 to cluster 1\n"
              "  ~ change Shard shard_3: moves 103 MiB from cluster 0 to cluster 1\n"
              "  ~ change Shards shop: 2 of 4 move, about 205 MiB in all\n");
    EXPECT_TRUE(cli::shardMoves(withShards(1, {0, 0})).empty());
}

TEST(ShardsCheck, ListsStatementsAndWhatItCouldNotCheck) {
    auto answer =
        base::parseJson(R"({"objections": ["a"], "statements": ["b"], "unchecked": ["c"]})")
            .value();
    EXPECT_EQ(cli::checkText(answer),
              "To change before the split:\n  - a\n"
              "Statements that would fail after the split:\n  - b\nNot checked:\n  - c\n");
    answer["isSplit"] = true;
    EXPECT_EQ(cli::checkText(answer),
              "To change:\n  - a\nStatements that fail:\n  - b\nNot checked:\n  - c\n");
}

TEST(ShardsCheck, NamesTheDriversSettingsUntilAProtectedPoolerServes) {
    api::ScalableApp app;
    EXPECT_THAT(cli::driverCaution(app), HasSubstr("binary_parameters=yes"));
    app.status.pooler = api::PoolerStatus{.bound = true, .mode = api::PoolMode::Transaction};
    EXPECT_EQ(cli::driverCaution(app), "");
}

}  // namespace
