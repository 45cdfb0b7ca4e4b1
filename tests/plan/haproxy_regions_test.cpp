// Which requests a real HAProxy forwards to the other region, as its database's members answer.
#include <unistd.h>

#include <atomic>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <future>

#include "plan/balancing.h"
#include "plan/common/filled.h"

namespace plan_test {
namespace {

class BalancingOfRegions : public Balancing {
  protected:
    plan::HaproxyModel forwarding(plan::HaproxyModel model, bool all = false) const {
        model.forwarding =
            plan::Forwarding{.region = "west",
                             .peer = "http://127.0.0.1:" + std::to_string(east_->port()),
                             .members = "127.0.0.1:" + std::to_string(member_.port()),
                             .all = all};
        return model;
    }

    // Who answers a GET, a POST, a GET with a cookie, and a POST that was forwarded already.
    static bool routesBecome(const Balancer& balancer, const std::string& expected) {
        return soon([&] {
            std::string found;
            for (const auto& request : std::vector<support::Ask>{
                     {},
                     {.method = "POST"},
                     {.headers = "Cookie: a=b\r\n"},
                     {.method = "POST", .headers = "X-Scalableapp-Forwarded: east\r\n"}}) {
                found += ask(balancer.port(), request).body + " ";
            }
            return found == expected;
        });
    }

    std::atomic<bool> writes_ = true;
    std::atomic<bool> reads_ = true;
    std::atomic<bool> fenced_ = false;
    std::atomic<bool> testing_ = false;
    std::atomic<bool> alone_ = false;
    std::atomic<bool> flushing_ = false;
    std::atomic<int> flushChecks_ = 0;
    std::unique_ptr<Pod> east_ = std::make_unique<Pod>("east");
    support::HttpStub member_{
        [this](const support::StubRequest& request, support::StubReply& reply) {
            const auto& path = request.target;
            flushChecks_ += path == "/flushing" ? 1 : 0;
            reply.send((path == "/writes"     ? writes_
                        : path == "/alone"    ? alone_
                        : path == "/flushing" ? flushing_
                        : path == "/reads"    ? reads_
                        : path == "/testing"  ? testing_
                                              : fenced_)
                           ? 200
                           : 503,
                       "");
        }};
};

TEST_F(BalancingOfRegions, FollowsTheDatabaseWithoutANewConfiguration) {
    auto retrying = withBreaker(model());
    retrying.resilience.retry.emplace();
    const Balancer balancer(forwarding(retrying), {{"web", pods(1)}});
    EXPECT_TRUE(routesBecome(balancer, "p1 p1 p1 p1 "));
    writes_ = false;
    EXPECT_TRUE(routesBecome(balancer, "p1 east east p1 "));
    EXPECT_EQ(east_->requests().back().header("x-scalableapp-forwarded"), "west");
    reads_ = false;
    EXPECT_TRUE(routesBecome(balancer, "east east east p1 "));
    east_.reset();
    EXPECT_TRUE(routesBecome(balancer, "p1 p1 p1 p1 "));
}

TEST_F(BalancingOfRegions, AVisitorCannotAskAFencedRegionForItsOwnData) {
    writes_ = reads_ = false;
    fenced_ = true;
    const Balancer balancer(forwarding(model()), {{"web", pods(1)}});
    const support::Ask claimed{.headers = "X-Scalableapp-Forwarded: east\r\n"};
    EXPECT_TRUE(soon([&] {
        return ask(balancer.port(), claimed).status == 503 &&
               ask(balancer.port(), {}).body == "east";
    }));
}

TEST_F(BalancingOfRegions, ForwardsFilesAndTheCanarysVisitorsOnlyDuringItsTest) {
    writes_ = false;
    auto spec = forwarding(model());
    spec.forwarding->canary = true;
    spec.canary = plan::HaproxyCanary{.pool = {.name = "canary", .service = "shop-canary.ns"}};
    const Balancer balancer(spec, {{"web", pods(1)}});
    const std::string cookie = "Cookie: scalableapp-canary=1.2.0";
    for (const bool tested : {true, false}) {
        testing_ = tested;
        const std::string side = tested ? "east" : "p1";
        EXPECT_TRUE(soon([&] { return balancer.get("/app.js").body == side; }));
        EXPECT_EQ(ask(balancer.port(), {.headers = cookie + "\r\n"}).body, side);
        EXPECT_EQ(ask(balancer.port(), {.headers = cookie + "; a=b\r\n"}).body, "east");
        EXPECT_TRUE(routesBecome(balancer, "p1 east east p1 "));
    }
}

TEST_F(BalancingOfRegions, AForwardedVisitorKeepsAddressAndSchemeAndNobodyElseCanClaimThem) {
    writes_ = false;
    const auto web = pods(1);
    auto ofEast = forwarding(model());
    ofEast.trustedProxies = 0;
    auto ofWest = ofEast;
    ofWest.trustedProxies = 1;
    setenv("REGION_KEY", std::string(64, 'a').c_str(), 1);
    const Balancer east(ofEast, {{"web", web}});
    EXPECT_EQ(haproxyRefuses(plan::haproxyConfig(ofEast)), "");
    ofWest.forwarding->peer = "http://127.0.0.1:" + std::to_string(east.port());
    const Pod inWest("west");
    const Balancer west(ofWest, {{"web", {&inWest}}});
    setenv("REGION_KEY", std::string(64, 'b').c_str(), 1);
    const Balancer stranger(ofWest, {{"web", {&inWest}}});
    unsetenv("REGION_KEY");

    const auto seenThrough = [&](const Balancer& entry, const std::string& headers) {
        if (!soon([&] {
                return ask(entry.port(), {.method = "POST", .headers = headers}).body == "p1";
            })) {
            return std::string("not forwarded");
        }
        const auto request = web[0]->requests().back();
        return request.header("x-forwarded-for") + " " + request.header("x-forwarded-proto") +
               request.header("x-scalableapp-visitor") + request.header("x-scalableapp-signature");
    };
    const std::string claim = "X-Scalableapp-Visitor: 203.0.113.9/https\r\n";
    for (const std::string address : {"192.0.2.7", "2001:db8::7"}) {
        const auto visitor = claim + "X-Forwarded-Proto: https\r\nX-Forwarded-For: " + address;
        EXPECT_EQ(seenThrough(west, visitor + "\r\n"), address + " https");
        EXPECT_EQ(seenThrough(stranger, visitor + "\r\n"), "127.0.0.1 http");
    }
    const auto forged = claim + "X-Scalableapp-Forwarded: west\r\n";
    for (const char* signature :
         {"", "X-Scalableapp-Signature:\r\n", "X-Scalableapp-Signature: 00\r\n"}) {
        EXPECT_EQ(seenThrough(east, forged + signature), "127.0.0.1 http") << signature;
    }
}

TEST(RegionKey, IsTheSameInBothRegionsAndHidesThePassword) {
    auto script = plan::haproxyStart();
    // The script up to HAProxy's start, which then prints the environment that HAProxy would get.
    script = script.substr(0, script.find("if ! problem=")) + "exec env";
    plan::fillIn(script, plan::kBalancerConfigFile, "/dev/null");
    const auto keyWith = [&](const std::string& own, const std::string& shared) {
        const auto started = e2e::run(
            {"/usr/bin/env", "OWN_SEED=" + own, "SHARED_SEED=" + shared, "/bin/sh", "-c", script});
        EXPECT_TRUE(started.ok()) << started.err;
        EXPECT_FALSE(started.out.contains("hush"));
        const auto at = started.out.find("REGION_KEY=");
        return at == std::string::npos ? "" : started.out.substr(at, 75);
    };
    EXPECT_EQ(keyWith("", ""), "");
    EXPECT_EQ(keyWith("hush-east", ""), keyWith("hush-west", "hush-east"));
    EXPECT_NE(keyWith("hush-east", ""), keyWith("hush-west", ""));
}

TEST_F(BalancingOfRegions, ForwardsEverythingOnRequest) {
    writes_ = false;
    const Balancer balancer(forwarding(model(), true), {{"web", pods(1)}});
    EXPECT_TRUE(routesBecome(balancer, "east east east p1 "));
}

TEST_F(BalancingOfRegions, ForwardsReadsThatCanWriteWhileTheOtherRegionsDatabaseWrites) {
    writes_ = false;
    auto spec = forwarding(model());
    spec.forwarding->readsCanWrite = true;
    const Balancer balancer(spec, {{"web", pods(1)}});
    EXPECT_TRUE(routesBecome(balancer, "east east east p1 "));
    alone_ = true;
    EXPECT_TRUE(routesBecome(balancer, "p1 east east p1 "));
    alone_ = false;
    east_.reset();
    EXPECT_TRUE(routesBecome(balancer, "p1 p1 p1 p1 "));
}

TEST_F(BalancingOfRegions, HoldsRequestsUntilRedisIsFlushed) {
    auto spec = forwarding(model());
    spec.forwarding->awaitsFlush = true;
    const Balancer balancer(spec, {{"web", pods(1)}});
    EXPECT_TRUE(routesBecome(balancer, "p1 p1 p1 p1 "));
    const auto awaitChecks = [&] {
        return soon([&, enough = flushChecks_ + 2] { return flushChecks_ >= enough; });
    };
    flushing_ = true;
    ASSERT_TRUE(awaitChecks());
    auto held = std::async(std::launch::async, [&] {
        return ask(balancer.port(), {.headers = "X-Scalableapp-Forwarded: east\r\n"}).body;
    });
    ASSERT_TRUE(awaitChecks());
    EXPECT_EQ(held.wait_for(std::chrono::seconds(0)), std::future_status::timeout);
    flushing_ = false;
    EXPECT_EQ(held.get(), "p1");
}

TEST_F(BalancingOfRegions, ForwardsByTlsOnlyToACertificateOfThatName) {
    writes_ = false;
    const support::Authority authority("ca");
    const auto file = std::filesystem::temp_directory_path() / ("ca-" + std::to_string(getpid()));
    std::ofstream(file) << authority.pem();
    setenv("TEST_CA_FILE", file.c_str(), 1);
    for (const std::string name : {"localhost", "other"}) {
        const support::HttpStub east(
            [](const support::StubRequest&, support::StubReply& reply) { reply.send(200, "east"); },
            support::StubTls{.identity = authority.issue({.commonName = name, .names = {name}}),
                             .clientAuthority = ""});
        auto secure = model();
        secure.forwarding =
            plan::Forwarding{.region = "west",
                             .peer = "https://localhost:" + std::to_string(east.port()),
                             .members = "127.0.0.1:" + std::to_string(member_.port())};
        const Balancer balancer(secure, {{"web", pods(1)}});
        EXPECT_TRUE(
            routesBecome(balancer, name == "localhost" ? "p1 east east p1 " : "p1 p1 p1 p1 "));
        EXPECT_EQ(east.requests().empty(), name == "other");
        EXPECT_EQ(haproxyRefuses(plan::haproxyConfig(secure)), "");
    }
    std::filesystem::remove(file);
}

}  // namespace
}  // namespace plan_test
