// Which cluster each shard belongs on.
#include <gtest/gtest.h>

#include <algorithm>
#include <random>

#include "plan/database/sharding/map.h"

namespace {

plan::ShardMap mapWith(const std::vector<int64_t>& clusters) {
    plan::ShardMap out;
    for (const int64_t cluster : clusters) {
        out.push_back({.name = plan::shardName(std::ssize(out)), .cluster = cluster});
    }
    return out;
}

api::Sharding shardingOf(int64_t shards, int64_t clusters) {
    api::Sharding out;
    out.logicalShards = shards;
    out.clusters = clusters;
    return out;
}

int64_t movesBetween(const std::vector<int64_t>& from, const std::vector<int64_t>& to) {
    int64_t out = 0;
    for (size_t shard = 0; shard < from.size(); ++shard) {
        out += from[shard] == to[shard] ? 0 : 1;
    }
    return out;
}

TEST(Placement, AFourthClusterMovesAQuarterOfTheShardsAndWithModuloThreeQuarters) {
    for (const auto& [strategy, moves] : {std::pair{api::ShardStrategy::ConsistentHashing, 12},
                                          std::pair{api::ShardStrategy::Modulo, 36}}) {
        auto sharding = shardingOf(48, 3);
        sharding.strategy = strategy;
        const auto three = plan::placeShards(sharding, {});
        sharding.clusters = 4;
        EXPECT_EQ(movesBetween(three, plan::placeShards(sharding, mapWith(three))), moves);
    }
}

TEST(Placement, PinnedShardsCountTowardsTheirShareAndADedicatedClusterGetsNoOther) {
    auto sharding = shardingOf(7, 3);
    sharding.placement = {{.shard = 0, .cluster = 2, .dedicated = true},
                          {.shard = 1, .cluster = 1}};
    EXPECT_EQ(plan::placeShards(sharding, mapWith({0, 0, 0, 1, 1, 2, 2})),
              (std::vector<int64_t>{2, 1, 0, 1, 1, 0, 0}));
}

TEST(Placement, IsEqualMovesTheFewestAndStaysTheSameOnTheWay) {
    std::mt19937 random(11);  // NOLINT(cert-msc32-c,cert-msc51-cpp): repeatable
    auto upTo = [&](int64_t most) {
        return std::uniform_int_distribution<int64_t>(0, most)(random);
    };
    for (int round = 0; round < 300; ++round) {
        const int64_t shards = 6 + upTo(20);
        const auto sharding = shardingOf(shards, 1 + upTo(5));
        std::vector<int64_t> now(static_cast<size_t>(shards));
        std::ranges::generate(now, [&] { return upTo(upTo(5)); });
        const auto target = plan::placeShards(sharding, mapWith(now));
        const int64_t share = shards / sharding.clusters;
        int64_t mayStay = 0;
        int64_t larger = 0;
        for (int64_t cluster = 0; cluster < sharding.clusters; ++cluster) {
            const auto count = std::ranges::count(target, cluster);
            ASSERT_TRUE(count == share || count == share + 1);
            mayStay += std::min<int64_t>(std::ranges::count(now, cluster), share);
            larger += std::ranges::count(now, cluster) > share ? 1 : 0;
        }
        ASSERT_EQ(movesBetween(now, target),
                  shards - mayStay - std::min(larger, shards % sharding.clusters));
        for (size_t shard = 0; shard < now.size(); ++shard) {
            now[shard] = target[shard];
            ASSERT_EQ(plan::placeShards(sharding, mapWith(now)), target) << round;
        }
    }
}

}  // namespace
