// The checks of Sentinel and of the proxy against their absence: the same seeded commands go through
// the proxy of a set, and directly to a single member.
#include <gmock/gmock.h>

#include <random>

#include "plan/cache/fixture.h"

namespace cache_test {
namespace {

std::string healthyCommands() {
    const std::vector<std::string> kinds{
        "incr visits",
        "get missing",
        "lpush visits wrong-type",
        "setrange upload 4000000 x",
        "blpop no-jobs 4",
        R"(eval "local n = 0 for i = 1, 2e7 do n = n + 1 end return n" 0)"};
    std::mt19937 random(1);
    std::vector<std::string> commands;
    for (int i = 0; i < 5; ++i) {
        commands.insert(commands.end(), kinds.begin(), kinds.end());
    }
    std::ranges::shuffle(commands, random);
    // The name is lost if redis-cli has to connect again.
    std::string out = "client setname first-connection\nset visits 0\n";
    for (const auto& command : commands) {
        out += command + "\n";
    }
    return out + "client getname\n";
}

std::string repliesToHealthyCommands(const std::string& address, const std::string& port) {
    const auto result = e2e::run({"/usr/bin/env", std::string("REDISCLI_AUTH=") + kPassword,
                                  "redis-cli", "-h", address, "-p", port},
                                 healthyCommands());
    return result.out + result.err;
}

TEST_F(CacheMembers, HealthyClientsFareNoWorseThanWithoutFailover) {
    ASSERT_NO_FATAL_FAILURE(beginSingle());
    const auto unchecked = repliesToHealthyCommands(members_->address(0), "6379");
    ASSERT_THAT(unchecked, testing::EndsWith("first-connection\n"));
    members_.reset();

    ASSERT_NO_FATAL_FAILURE(begin({.environment = {"FAILOVER_SECONDS=3", "CHECK_TIMEOUT=1000ms"}}));
    const size_t primary = leader();
    members_->startProxy(0);
    ASSERT_TRUE(eventually([&] {
        return members_->log(0).find("Server starting/nothing is DOWN") != std::string::npos &&
               members_->ask(0, {"-p", "6380", "set", "before", "1"}) == "OK\n";
    }));
    EXPECT_EQ(repliesToHealthyCommands(members_->address(0), "6380"), unchecked);
    EXPECT_TRUE(members_->settled());
    EXPECT_EQ(leader(), primary);
}

}  // namespace
}  // namespace cache_test
