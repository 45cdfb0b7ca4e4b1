// The client limits of pooler, Redis, brokers and bucket, and the warnings near them.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "plan/objects.h"
#include "plan/queue/brokers.h"

namespace server_clients_test {
namespace {

using testing::AllOf;
using testing::HasSubstr;

constexpr const char* kShopImage = R"({"image":"shop:1"})";

std::string plannedFor(const std::string& spec) {
    std::string out;
    for (const auto& intent : plan::objectsOf(plan_test::app(kShopImage, spec)).intents) {
        out += base::dumpJson(intent.object);
    }
    return out;
}

std::string clientWarning(const api::ScalableApp& app, const std::string& poll,
                          const plan::PodAnswer& answer) {
    const auto planned =
        plan::planApp(app, {.children = {}, .now = {}, .answers = {{poll, answer}}});
    for (const auto& warning : base::arrayAt(planned.status, "/warnings")) {
        if (base::viewAt(warning, "/reason").ends_with("ClientsNearLimit")) {
            return base::textAt(warning, "/message");
        }
    }
    return "";
}

TEST(ServerClients, RedisAdmitsMoreThanItsProxiesPassOn) {
    const auto admits = [](const std::string& proxy, const std::string& redis) {
        return AllOf(HasSubstr(R"("PROXY_CLIENTS","value":")" + proxy + "\""),
                     HasSubstr(R"("MAX_CLIENTS","value":")" + redis + "\""));
    };
    EXPECT_THAT(plannedFor(R"({"cache":{"memoryMiB":64}})"), admits("4000", "15000"));
    EXPECT_THAT(plannedFor(R"({"cache":{"memoryMiB":4000}})"), admits("8000", "27000"));
    EXPECT_THAT(plannedFor(R"({"cache":{"memoryMiB":4000,"overrides":{"podTemplatePatch":{"spec":
        {"containers":[{"name":"proxy","resources":{"limits":{"memory":"128Mi"}}}]}}}}})"),
                admits("4000", "15000"));
}

TEST(ServerClients, LimitsAndMemoryFollowEachOther) {
    EXPECT_THAT(plannedFor(R"({"database":{"pooler":{"maxClientConnections":50000}}})"),
                HasSubstr("3189Mi"));
    EXPECT_THAT(plannedFor(R"({"bucket":{"resources":{"limits":{"memory":"4Gi"}}}})"),
                HasSubstr(R"("--max-requests","2048")"));
}

TEST(ServerClients, ABrokerHasNoConnectionLimitUnlessTheSpecSetsOne) {
    EXPECT_THAT(plannedFor(R"({"queue":{"queues":[{"name":"a"}]}})"),
                AllOf(HasSubstr("log.console.level"), testing::Not(HasSubstr("connection_max"))));
}

TEST(ServerClients, RedisAndItsProxiesWarn) {
    const auto app = plan_test::app(kShopImage, R"({"cache":{}})");
    const char* poll = "cache/writes/cache/shop-redis-0";
    const auto namesField = HasSubstr("raise `cache.memoryMiB`");
    EXPECT_EQ(clientWarning(app, poll, {200, "\nconnected_clients:1200\r\nmaxclients:15000"}), "");
    EXPECT_THAT(clientWarning(app, poll, {200, "\nconnected_clients:1300\r\nmaxclients:15000"}),
                namesField);
    EXPECT_THAT(clientWarning(app, poll, {503, ""}), namesField);
    poll = "cache/shop-redis-1/members";
    EXPECT_EQ(clientWarning(app, poll, {200, R"({"nearlyFull":0})"}), "");
    EXPECT_THAT(clientWarning(app, poll, {200, R"({"nearlyFull":1})"}), namesField);
}

TEST(ServerClients, PoolerAndBucketWarn) {
    const auto app = plan_test::app(kShopImage, R"({"database":{"pooler":{}},"bucket":{}})");
    const plan::PodAnswer full{200, R"({"nearlyFull":true})"};
    EXPECT_EQ(clientWarning(app, "pooler/findings/a", {200, R"({"full":true})"}), "")
        << "a client only waited for the pool";
    EXPECT_THAT(clientWarning(app, "pooler/findings/a", full),
                HasSubstr("`database.pooler.maxClientConnections`"));
    EXPECT_THAT(clientWarning(app, "bucket/status/shop-bucket-0", full),
                HasSubstr("`bucket.resources.limits.memory`"));
}

TEST(ServerClients, BrokersNameTheLowerOfTheirLimits) {
    const auto warningAt = [](const std::string& queue, int connections) {
        return clientWarning(
            plan_test::queued(queue), "queue/connections",
            {200, base::dumpJson({{"object_totals", {{"connections", connections}}}})});
    };
    EXPECT_EQ(warningAt("{}", 4900), "");
    EXPECT_THAT(warningAt("{}", 5000), HasSubstr("`queue.resources.limits.memory`"));
    EXPECT_THAT(warningAt(R"({"parameters":[{"name":"connection_max","value":"100"}]})", 240),
                HasSubstr("`connection_max`"));
}

}  // namespace
}  // namespace server_clients_test
