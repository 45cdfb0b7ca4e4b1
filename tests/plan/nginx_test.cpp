// The edge's configuration as a real nginx carries it out: what is kept, for whom, how long, and
// what happens without an origin.
#include "plan/cdn/nginx.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <cctype>
#include <thread>

#include "plan/edge.h"
#include "runtime/loopback.h"

namespace {

using namespace plan_test;
using api::CdnPath;
using testing::HasSubstr;
using testing::IsEmpty;

CdnPath rule(const std::string& match, int64_t ttlSeconds, int64_t negativeTTLSeconds = 10) {
    CdnPath out;
    out.match = match;
    out.ttlSeconds = ttlSeconds;
    out.negativeTTLSeconds = negativeTTLSeconds;
    return out;
}

plan::NginxModel edgeModel() {
    plan::NginxModel out{.app = "shop", .webHost = "127.0.0.1"};
    out.cdn.paths = {rule("/static/*", 600)};
    return out;
}

plan::NginxModel with(const std::function<void(api::Cdn&)>& change) {
    auto out = edgeModel();
    change(out.cdn);
    return out;
}

// An origin that answers what it was asked and what it saw.
class Origin {
  public:
    std::atomic<int> status = 200;
    std::atomic<int> asked = 0;
    support::StubReply::Headers headers;
    std::shared_ptr<support::Gate> gate;

    int port() const { return server_->port(); }
    std::string lastHeader(std::string name) const {
        std::transform(name.begin(), name.end(), name.begin(),
                       [](unsigned char c) { return static_cast<char>(std::tolower(c)); });
        auto requests = server_->requests();
        return requests.empty() ? "" : requests.back().header(name);
    }
    void stop() { server_.reset(); }

  private:
    std::unique_ptr<support::HttpStub> server_ = std::make_unique<support::HttpStub>(
        [this](const support::StubRequest& request, support::StubReply& reply) {
            int number = ++asked;
            if (gate) {
                gate->wait();
            }
            reply.send(status,
                       std::to_string(number) + " " + request.target + " cookie=" +
                           request.header("cookie") + " host=" + request.header("host"),
                       headers);
        });
};

class Edge : public testing::Test {
  protected:
    void SetUp() override {
        if (nginxBinary().empty()) {
            GTEST_SKIP() << "nginx is not installed";
        }
    }

    static std::string cache(const Answer& answer) { return answer.header("X-Cache"); }

    // Returns the body of the copy for all visitors, which a refill stores after the first response.
    static std::string copyFor(const EdgeProcess& edge, const std::string& path,
                               const std::string& headers = "") {
        Answer answer;
        EXPECT_TRUE(soon([&] {
            answer = edge.get(path, headers);
            return cache(answer) == "HIT";
        })) << path;
        return answer.body;
    }
};

size_t occurrences(const std::string& text, const std::string& words) {
    size_t out = 0;
    for (size_t at = text.find(words); at != std::string::npos; at = text.find(words, at + 1)) {
        ++out;
    }
    return out;
}

TEST_F(Edge, ConnectsAgainWhenAPodOfTheWebOriginCannotBeReached) {
    const OwnPort closed;
    // Only the POST has a Content-Length.
    for (const char* method : {"GET", "POST"}) {
        EdgeProcess edge(edgeModel(), closed);
        EXPECT_EQ(edge.get("/", "", method).status, 502);
        EXPECT_EQ(occurrences(edge.log(), "connect() failed"), 5U) << method << edge.log();
    }
}

TEST_F(Edge, NeverRepeatsARequestThatAPodMayHaveReceived) {
    const OwnPort port;
    listen(port.fd(), 8);
    EdgeProcess edge(edgeModel(), port);
    pollfd waiting{.fd = port.fd(), .events = POLLIN, .revents = 0};
    std::jthread crash([&] {
        ASSERT_EQ(poll(&waiting, 1, 30000), 1);
        // nginx rightly connects again if the connection ends before it has sent anything.
        const int connection = accept(port.fd(), nullptr, nullptr);
        char first = 0;
        EXPECT_EQ(read(connection, &first, 1), 1);
        close(connection);
    });
    EXPECT_EQ(edge.get("/", "", "POST").status, 502);
    crash.join();
    EXPECT_EQ(poll(&waiting, 1, 0), 0) << "the edge has connected again";
}

TEST_F(Edge, ReachesTheWebOriginWhileDnsDoesNotAnswer) {
    Origin origin;
    auto model = edgeModel();
    model.webHost = "shop-origin";
    EdgeProcess edge(model, origin.port());
    EXPECT_THAT(edge.get("/a%2Fb?c=%20", "", "POST").body, HasSubstr("1 /a%2Fb?c=%20 "));
    EXPECT_THAT(edge.get("/b").body, HasSubstr("2 /b "));
    EXPECT_THAT(edge.get("/static/c").body, HasSubstr("3 /static/c "));
    origin.headers = {{"Cache-Control", "private"}};
    EXPECT_THAT(edge.get("/static/d", "Cookie: a=1\r\n").body, HasSubstr("4 /static/d cookie=a=1"));
}

TEST_F(Edge, GetsItsFallbackAlsoIfDnsDidNotAnswerAtItsStart) {
    Origin origin;
    auto model = edgeModel();
    model.webHost = "late-origin";
    EdgeProcess edge(model, origin.port());
    EXPECT_TRUE(plan_test::soon([&] { return edge.get("/").status == 200; })) << edge.log();
}

TEST_F(Edge, ServesRangesThatTheOriginDoesNotAnnounce) {
    Origin origin;
    EdgeProcess edge(edgeModel(), origin.port());
    for (const char* expected : {"MISS", "HIT"}) {
        Answer answer;
        EXPECT_TRUE(soon([&] {
            answer = edge.get("/static/film", "Range: bytes=2-8\r\n");
            return cache(answer) == expected;
        }));
        EXPECT_EQ(answer.status, 206);
        EXPECT_EQ(answer.body, "/static");
    }
    EXPECT_EQ(edge.get("/film", "Range: bytes=2-8\r\n").status, 200) << "as the origin answers";
}

TEST_F(Edge, BelievesOnlyAControllerAboutTheVisitor) {
    const std::string told = "X-Real-IP: 203.0.113.7\r\nX-Forwarded-Host: shop.example\r\n";
    Origin origin;
    auto model = edgeModel();
    EdgeProcess exposed(model, origin.port());
    exposed.get("/", told + "X_Real_IP: 203.0.113.7\r\n");
    EXPECT_EQ(origin.lastHeader("X-Real-IP"), "127.0.0.1");
    EXPECT_EQ(origin.lastHeader("X_Real_IP"), "");
    EXPECT_NE(origin.lastHeader("X-Forwarded-Host"), "shop.example");

    model.trustedProxies = 1;
    EdgeProcess edge(model, origin.port());
    for (const char* path : {"/", "/static/a"}) {
        edge.get(path, told + "X-Forwarded-For: 203.0.113.8\r\n");
        EXPECT_EQ(origin.lastHeader("X-Real-IP"), "203.0.113.8") << path;
        EXPECT_NE(origin.lastHeader("X-Forwarded-Host"), "shop.example") << path;
    }
    edge.get("/", "X-Forwarded-For: 198.51.100.1, 2001:db8::7\r\n");
    EXPECT_EQ(origin.lastHeader("X-Real-IP"), "2001:db8::7");
    edge.get("/");
    EXPECT_EQ(origin.lastHeader("X-Real-IP"), "127.0.0.1");
}

TEST_F(Edge, AnUnderscoreGetsNothingPastTheCacheKey) {
    Origin origin;
    EdgeProcess edge(
        with([](api::Cdn& cdn) { cdn.paths[0].cacheKey.headers = {"Accept-Language"}; }),
        origin.port());
    edge.get("/static/a", "Accept_Language: de\r\nX_Original_URL: /admin\r\n");
    ASSERT_TRUE(soon([&] { return origin.lastHeader("Accept-Language") == "de"; }))
        << "the refill is stored under it";
    EXPECT_EQ(origin.lastHeader("X_Original_URL"), "");
}

TEST_F(Edge, NginxTakesEveryShape) {
    EXPECT_THAT(nginxRefuses(edgeModel()), IsEmpty());
    EXPECT_THAT(
        nginxRefuses(with([](api::Cdn& cdn) {
            cdn.staleIfErrorSeconds = 0;
            cdn.origins = {{.name = "web", .host = ""},
                           {.name = "b", .host = "b.example", .port = 80},
                           {.name = "c", .host = "c.example", .port = 8443},
                           {.name = "d", .host = "d.example"}};
            cdn.paths.clear();
            for (int i = 0; i < 32; ++i) {
                cdn.paths.push_back({.match = "/a+.~:,=@-_" + std::to_string(i) + "*",
                                     .ttlSeconds = 31536000,
                                     .clientTTLSeconds = i,
                                     .cacheKey = {.headers = {"Accept-Language", "Cookie"},
                                                  .query = std::vector<std::string>{"v", "Size_1"}},
                                     .negativeTTLSeconds = i % 2});
            }
        })),
        IsEmpty());
}

// With all that goes with it: an object's annotations have 256 KiB in all.
TEST_F(Edge, TheLongestConfigurationFitsIntoAnAnnotation) {
    auto longest = with([](api::Cdn& cdn) {
        cdn.paths.clear();
        for (int i = 0; i < 32; ++i) {
            auto path = rule("/" + std::to_string(i) + std::string(250, 'x') + "*", 31536000);
            for (int j = 0; j < 8; ++j) {
                path.cacheKey.headers.push_back("X-" + std::to_string(j) + std::string(60, 'h'));
            }
            path.cacheKey.query.emplace();
            for (int j = 0; j < 16; ++j) {
                path.cacheKey.query->push_back(std::to_string(j) + std::string(60, 'q'));
            }
            cdn.paths.push_back(path);
        }
    });
    longest.keepsConnections = true;
    EXPECT_LT(plan::nginxConfig(longest).size(), 248U << 10);
    RecordProperty("bytes", static_cast<int>(plan::nginxConfig(longest).size()));
    for (auto& path : longest.cdn.paths) {
        path.ttlFromOrigin = true;
    }
    EXPECT_LT(plan::nginxConfig(longest).size(), 248U << 10);
}

TEST_F(Edge, ThirtyTwoRulesWithACookieInTheKeyFitIntoAnAnnotation) {
    auto model = with([](api::Cdn& cdn) {
        cdn.paths.clear();
        for (int i = 10; i < 42; ++i) {
            cdn.paths.push_back(rule("/" + std::to_string(i) + "/*", 0));
            cdn.paths.back().ttlFromOrigin = true;
            cdn.paths.back().cacheKey.headers = {"Cookie"};
        }
    });
    model.webHost = "shop-origin.ns.svc.cluster.local";
    model.keepsConnections = true;
    EXPECT_LT(plan::nginxConfig(model).size(), 254U << 10);
    EXPECT_THAT(nginxRefuses(model), IsEmpty());
}

TEST_F(Edge, AConfigurationThatIsWrongIsFound) {
    auto broken = with([](api::Cdn& cdn) { cdn.paths[0].match = "/a(b"; });
    EXPECT_THAT(nginxRefuses(broken), HasSubstr("pcre"));
}

TEST_F(Edge, NothingInAHealthPathEndsItsWord) {
    Origin web;
    auto model = edgeModel();
    model.healthPath = "/up;x {$host} \"'\\#\n?a=1&b=%20";
    EdgeProcess edge(model, web.port());
    for (const char* asked : {"/origin/0", "/origins"}) {
        EXPECT_THAT(edge.admin(asked).body,
                    HasSubstr(" /up%3Bx%20%7B%24host%7D%20%22%27%5C%23%0A?a=1&b=%20 cookie"));
    }
}

TEST_F(Edge, AsksThePodsWithTheHeadersOfTheirCheck) {
    Origin web;
    auto model = edgeModel();
    model.healthHeaders = {{"host", "shop.example"}, {"X-Key", "a $host \"b\\"}};
    EdgeProcess edge(model, web.port());
    for (const char* asked : {"/origin/0", "/origins"}) {
        EXPECT_THAT(edge.admin(asked).body, HasSubstr(" host=shop.example")) << asked;
        EXPECT_EQ(web.lastHeader("x-key"), "a $host \"b\\") << asked;
    }
    web.status = 400;
    EXPECT_EQ(edge.admin("/origin/0").status, 400);
    model.healthPath = "";
    EdgeProcess other(model, web.port());
    EXPECT_EQ(other.admin("/origin/0").status, 200) << "whoever answers is there";
}

TEST_F(Edge, KeepsWhatARuleNamesAndPassesTheRest) {
    Origin web;
    EdgeProcess edge(with([](api::Cdn& cdn) { cdn.paths[0].clientTTLSeconds = 60; }), web.port());
    EXPECT_EQ(cache(edge.get("/static/a")), "MISS");
    auto again = edge.get("/static/a");
    EXPECT_EQ(cache(again), "HIT");
    EXPECT_EQ(again.header("Cache-Control"), "public, max-age=60");
    EXPECT_EQ(cache(edge.get("/other", "Cookie: a=1\r\n")), "PASS");
    EXPECT_THAT(edge.get("/other", "Cookie: a=1\r\n").body, HasSubstr("cookie=a=1 host=shop"));
    EXPECT_EQ(cache(edge.get("/static/a", "", "POST")), "PASS");
    EXPECT_EQ(cache(edge.get("/static/a", "", "HEAD")), "HIT");
    EXPECT_THAT(edge.get("/static/a%2Fb?x=1").body, HasSubstr(" /static/a%2Fb?x=1 "));
    EXPECT_TRUE(soon([&] { return edge.tally("pass") == 3; })) << edge.tally("pass");
    EXPECT_TRUE(soon([&] { return edge.tally("hit") == 2; })) << edge.tally("hit");
    EXPECT_TRUE(soon([&] { return edge.tally("miss") == 2; })) << edge.tally("miss");
}

TEST_F(Edge, AnOldClientNeedsNoHost) {
    Origin web;
    EdgeProcess edge(with([](api::Cdn&) {}), web.port());
    for (const auto* path : {"/static/a", "/other"}) {
        test::Loopback client(static_cast<uint16_t>(edge.port()));
        client.send("GET " + std::string(path) + " HTTP/1.0\r\n\r\n");
        EXPECT_THAT(client.readAll(), HasSubstr(" 200 ")) << path;
        EXPECT_EQ(web.lastHeader("host"), "localhost");
    }
}

TEST_F(Edge, ClientsAskEachTimeUnlessToldOtherwise) {
    Origin web;
    EdgeProcess edge(edgeModel(), web.port());
    EXPECT_EQ(edge.get("/static/a").header("Cache-Control"), "no-cache");
}

TEST_F(Edge, TheKeyIsWhatTheRuleSays) {
    Origin web;
    EdgeProcess edge(with([](api::Cdn& cdn) {
                         cdn.paths[0].cacheKey = {.headers = {"Accept-Language"},
                                                  .query = std::vector<std::string>{"v"}};
                         cdn.paths.push_back(rule("/all", 9));
                     }),
                     web.port());
    EXPECT_THAT(edge.get("/static/a?v=1&tracking=2").body, HasSubstr(" /static/a?v=1&tracking=2 "));
    EXPECT_THAT(copyFor(edge, "/static/a?v=1&tracking=2"), HasSubstr(" /static/a?v=1 "));
    EXPECT_EQ(cache(edge.get("/static/a?other=3&v=1")), "HIT");
    EXPECT_EQ(cache(edge.get("/static/a?v=2")), "MISS");
    EXPECT_EQ(cache(edge.get("/static/a?v=1", "Accept-Language: de\r\n")), "MISS");
    EXPECT_EQ(cache(edge.get("/static/a?v=1", "Accept-Language: de\r\n")), "HIT");
    EXPECT_EQ(cache(edge.get("/all?a=1")), "MISS");
    EXPECT_EQ(cache(edge.get("/all?a=2")), "MISS");
}

// A form of one user's: nothing of it is kept, and all of it is meant.
TEST_F(Edge, WhatIsNotAskedButSentArrivesAsItIs) {
    Origin web;
    EdgeProcess edge(with([](api::Cdn& cdn) {
                         cdn.paths[0].cacheKey.query = std::vector<std::string>{"v"};
                         cdn.paths.push_back(rule("/*", 9));
                         cdn.paths[1].cacheKey.query.emplace();
                     }),
                     web.port());
    for (const char* method : {"POST", "PUT", "DELETE"}) {
        for (const char* path : {"/static/a?v=1&w=2", "/form?w=2"}) {
            auto answer = edge.get(path, "Cookie: a=1\r\n", method);
            EXPECT_THAT(answer.body, HasSubstr(std::string(" ") + path + " cookie=a=1 ")) << method;
        }
    }
    EXPECT_THAT(copyFor(edge, "/static/a?v=1&w=2", "Cookie: a=1\r\n"),
                HasSubstr(" /static/a?v=1 cookie= "));
}

TEST_F(Edge, NothingOfOneUserIsKeptForAnother) {
    Origin web;
    EdgeProcess edge(edgeModel(), web.port());
    EXPECT_THAT(copyFor(edge, "/static/a", "Cookie: a=1\r\n"), HasSubstr("cookie= "))
        << "an answer for all must not depend on one user's cookie";
    auto authorised = edge.get("/static/b", "Authorization: Basic x\r\n");
    EXPECT_EQ(cache(authorised), "PASS");
    EXPECT_EQ(authorised.header("Cache-Control"), "");
    EXPECT_EQ(cache(edge.get("/static/b")), "MISS");
    for (const auto& [header, value] :
         {std::pair{"Set-Cookie", "a=1"}, std::pair{"Cache-Control", "private, max-age=9"},
          std::pair{"Cache-Control", "no-store"}, std::pair{"Cache-Control", "No-Cache"}}) {
        web.headers = {{header, value}};
        std::string path = std::string("/static/") + header + value[0];
        EXPECT_EQ(cache(edge.get(path)), "MISS");
        EXPECT_NE(cache(edge.get(path)), "HIT") << header << ": " << value;
        EXPECT_EQ(edge.get(path).header(header), value);
    }
}

// "/*" for a whole site, of which some pages are for who is logged in.
TEST_F(Edge, WhatIsNotKeptIsTheAnswerToWhoAsks) {
    Origin web;
    EdgeProcess edge(with([](api::Cdn& cdn) { cdn.paths = {rule("/*", 600)}; }), web.port());
    const std::string alice = "Cookie: session=alice\r\n";
    EXPECT_THAT(copyFor(edge, "/", alice), HasSubstr("cookie= ")) << "the same for everybody";
    for (const auto& [header, value] : {std::pair{"Cache-Control", "max-age=9, private"},
                                        std::pair{"Set-Cookie", "session=new"}}) {
        web.headers = {{header, value}};
        auto answer = edge.get(std::string("/account-") + header, alice);
        EXPECT_THAT(answer.body, HasSubstr("cookie=session=alice")) << header;
        EXPECT_EQ(answer.header(header), value) << "once, and as it is";
        EXPECT_EQ(answer.header("X-Accel-Redirect"), "");
    }
    web.headers.clear();
    for (int status : {302, 401, 403}) {
        web.status = status;
        EXPECT_THAT(edge.get("/" + std::to_string(status), alice).body,
                    HasSubstr("cookie=session=alice"));
    }
}

TEST_F(Edge, WhoIsLoggedInWaitsForNobody) {
    Origin web;
    web.headers = {{"Cache-Control", "private"}};
    EdgeProcess edge(edgeModel(), web.port());
    edge.get("/static/a", "Cookie: a=0\r\n");
    ASSERT_TRUE(soon([&] {
        auto begin = std::chrono::steady_clock::now();
        std::vector<std::thread> visitors;
        for (int i = 0; i < 8; ++i) {
            visitors.emplace_back([&] { edge.get("/static/a", "Cookie: a=1\r\n"); });
        }
        for (auto& visitor : visitors) {
            visitor.join();
        }
        // Each that waited for another would look again after half a second.
        return std::chrono::steady_clock::now() - begin < std::chrono::milliseconds(400);
    }));
}

TEST_F(Edge, AnUpgradeGoesThroughAKeptPath) {
    support::HttpStub web([](const support::StubRequest& request, support::StubReply& reply) {
        bool whole = request.header("upgrade") == "websocket" &&
                     request.header("connection") == "upgrade" && !request.header("cookie").empty();
        reply.raw(whole ? "HTTP/1.1 101 Switching Protocols\r\nUpgrade: websocket\r\n"
                          "Connection: Upgrade\r\n\r\n"
                        : "HTTP/1.1 426 Upgrade Required\r\nContent-Length: 0\r\n\r\n");
        reply.close();
    });
    EdgeProcess edge(with([](api::Cdn& cdn) { cdn.paths = {rule("/*", 600)}; }), web.port());
    EXPECT_EQ(
        edge.get("/socket", "Upgrade: websocket\r\nConnection: Upgrade\r\nCookie: a=1\r\n").status,
        101);
}

TEST_F(Edge, APathCanBeExceptedFromAWiderOne) {
    Origin web;
    EdgeProcess edge(with([](api::Cdn& cdn) {
                         cdn.paths = {rule("/account*", 0), rule("/*", 600)};
                     }),
                     web.port());
    for (int i = 0; i < 2; ++i) {
        auto answer = edge.get("/account/1", "Cookie: a=1\r\n");
        EXPECT_EQ(cache(answer), "PASS");
        EXPECT_THAT(answer.body, HasSubstr("cookie=a=1"));
    }
    EXPECT_EQ(web.asked, 2);
    EXPECT_EQ(cache(edge.get("/")), "MISS");
}

// Links and redirects are made of them.
TEST_F(Edge, WhatAVisitorSaysOfTheWayInShapesNoAnswerOfOthers) {
    Origin web;
    EdgeProcess edge(edgeModel(), web.port());
    for (const char* header : {"X-Forwarded-Proto", "X-Forwarded-Scheme", "X-Forwarded-Port",
                               "X-Forwarded-Prefix", "X-Scheme", "Front-End-Https"}) {
        std::string path = std::string("/static/") + header;
        edge.get(path, std::string(header) + ": one\r\n");
        EXPECT_EQ(web.lastHeader(header), "one") << "an outer hop may well say so";
        EXPECT_EQ(cache(edge.get(path)), "MISS") << header;
        EXPECT_EQ(web.lastHeader(header), "");
        EXPECT_EQ(cache(edge.get(path, std::string(header) + ": one\r\n")), "HIT");
    }
    for (const char* header : {"Forwarded", "X-Original-URL", "X-Rewrite-URL"}) {
        const int before = web.asked;
        edge.get(std::string("/static/") + header, std::string(header) + ": one\r\n");
        ASSERT_TRUE(soon([&] { return web.asked == before + 2; })) << "the request and its refill";
        EXPECT_EQ(web.lastHeader(header), "") << header;
        edge.get("/other", std::string(header) + ": one\r\n");
        EXPECT_EQ(web.lastHeader(header), "one") << "nothing is kept there";
    }
}

TEST_F(Edge, WhatCountsOfAQueryCountsWhole) {
    Origin web;
    EdgeProcess edge(with([](api::Cdn& cdn) {
                         cdn.paths[0].cacheKey.query = std::vector<std::string>{"tag", "page"};
                     }),
                     web.port());
    for (const char* query : {"tag=red&tag=blue", "tag=red&tag=green", "tag=red&x=1&tag=blue",
                              "tag[]=red", "tag=&page=1", "tag", "t%61g=red"}) {
        std::string path = std::string("/static/a?") + query;
        auto answer = edge.get(path);
        EXPECT_EQ(cache(answer), "MISS") << query;
        EXPECT_THAT(answer.body, HasSubstr(" " + path + " ")) << query;
        EXPECT_EQ(cache(edge.get(path)), "HIT") << query;
    }
    EXPECT_THAT(copyFor(edge, "/static/a?x=1&tag=red&y=tag=&TAG=2"),
                HasSubstr(" /static/a?tag=red "));
}

// Before 1.23 nginx looked at the first of several lines only.
TEST_F(Edge, APrivateAnswerIsOneWhicheverLineSaysSo) {
    Origin web;
    web.headers = {{"Cache-Control", "max-age=600"}, {"Cache-Control", "private"}};
    EdgeProcess edge(edgeModel(), web.port());
    for (int i = 0; i < 3; ++i) {
        const auto path = "/static/" + std::to_string(i);
        auto answer = edge.get(path);
        EXPECT_NE(cache(edge.get(path)), "HIT") << i;
        EXPECT_EQ(answer.header("Cache-Control"), "max-age=600, private")
            << "nor does anybody behind the edge keep it";
    }
    EXPECT_EQ(edge.get("/other").header("X-Edge-Cache-Control"), "");
}

TEST_F(Edge, WhatIsNotThereIsRememberedForAMoment) {
    Origin web;
    EdgeProcess edge(with([](api::Cdn& cdn) { cdn.paths.push_back(rule("/never/*", 9, 0)); }),
                     web.port());
    web.status = 404;
    EXPECT_EQ(cache(edge.get("/static/a")), "MISS");
    EXPECT_EQ(cache(edge.get("/static/a")), "HIT");
    EXPECT_EQ(cache(edge.get("/never/a")), "MISS");
    EXPECT_NE(cache(edge.get("/never/a")), "HIT");
    web.status = 500;
    EXPECT_EQ(cache(edge.get("/static/b")), "MISS");
    EXPECT_EQ(cache(edge.get("/static/b")), "MISS");
}

TEST_F(Edge, ManyMissesAtOnceReachTheOriginOnce) {
    Origin web;
    web.gate = std::make_shared<support::Gate>();
    EdgeProcess edge(edgeModel(), web.port());
    std::vector<std::thread> visitors;
    std::atomic<int> served = 0;
    for (int i = 0; i < 60; ++i) {
        visitors.emplace_back([&] { served += edge.get("/static/a").status == 200 ? 1 : 0; });
    }
    EXPECT_TRUE(soon([&] { return web.asked > 0; }));
    // It is the slow ones that must not be asked by all of them.
    std::this_thread::sleep_for(std::chrono::seconds(6));
    web.gate->open();
    for (auto& visitor : visitors) {
        visitor.join();
    }
    EXPECT_EQ(served, 60);
    EXPECT_EQ(web.asked, 1);
}

// Each miss would let in one visitor more, and only when that one looks again.
TEST_F(Edge, NobodyWaitsForLongForWhatIsNotKept) {
    Origin web;
    web.headers = {{"Cache-Control", "private"}};
    EdgeProcess edge(edgeModel(), web.port());
    edge.get("/static/a");
    auto begin = std::chrono::steady_clock::now();
    std::vector<std::thread> visitors;
    std::atomic<int> served = 0;
    for (int i = 0; i < 60; ++i) {
        visitors.emplace_back([&] { served += edge.get("/static/a").status == 200 ? 1 : 0; });
    }
    for (auto& visitor : visitors) {
        visitor.join();
    }
    EXPECT_EQ(served, 60);
    EXPECT_EQ(web.asked, 61);
    EXPECT_LT(std::chrono::steady_clock::now() - begin, std::chrono::seconds(15));
}

TEST_F(Edge, WithoutAnOriginWhatIsKeptIsGivenOutInItsGraceOnly) {
    Origin web;
    EdgeProcess edge(with([](api::Cdn& cdn) {
                         cdn.paths[0].ttlSeconds = 1;
                         cdn.paths.push_back(rule("/soon/*", 1));
                         cdn.staleWhileRevalidateSeconds = 0;
                         cdn.staleIfErrorSeconds = 4;
                     }),
                     web.port());
    auto first = edge.get("/static/a").body;
    web.status = 503;
    EXPECT_TRUE(soon([&] { return cache(edge.get("/static/a")) == "STALE"; }));
    EXPECT_EQ(edge.get("/static/a").body, first);
    EXPECT_EQ(edge.get("/static/unknown").status, 503);
    EXPECT_THAT(edge.get("/static/unknown").body, HasSubstr("/static/unknown"));
    web.stop();
    EXPECT_EQ(edge.get("/static/a").body, first);
    EXPECT_EQ(edge.admin("/origin/0").status, 502);
    EXPECT_TRUE(soon([&] { return edge.get("/static/a").status == 502; })) << "grace has an end";
    EXPECT_TRUE(soon([&] { return edge.tally("stale") >= 3 && edge.tally("failed") >= 3; }));
}

TEST_F(Edge, WhatIsGoneIsNotGivenOutForGrace) {
    Origin web;
    EdgeProcess edge(with([](api::Cdn& cdn) {
                         cdn.paths[0].ttlSeconds = 1;
                         cdn.staleWhileRevalidateSeconds = 0;
                     }),
                     web.port());
    edge.get("/static/a");
    web.status = 404;
    EXPECT_TRUE(soon([&] { return edge.get("/static/a").status == 404; }));
}

TEST_F(Edge, AnOldAnswerIsRenewedBehindTheVisitorsBack) {
    Origin web;
    EdgeProcess edge(with([](api::Cdn& cdn) { cdn.paths[0].ttlSeconds = 1; }), web.port());
    auto first = edge.get("/static/a").body;
    std::string seen;
    Answer old;
    EXPECT_TRUE(soon([&] {
        old = edge.get("/static/a");
        return cache(old) == "STALE";
    }));
    EXPECT_EQ(old.body, first);
    EXPECT_TRUE(soon([&] { return edge.get("/static/a").body != first; }));
}

TEST_F(Edge, OriginsAreAskedInOrderAndTheFirstOneAgainWhenItIsBack) {
    Origin web;
    Origin backup;
    EdgeProcess edge(
        with([&](api::Cdn& cdn) {
            cdn.origins.push_back({.name = "backup", .host = "127.0.0.1", .port = backup.port()});
        }),
        web.port());
    web.status = 503;
    EXPECT_THAT(edge.get("/static/a").body, HasSubstr("host=127.0.0.1:"));
    EXPECT_THAT(edge.get("/other").body, HasSubstr("host=127.0.0.1:"));
    EXPECT_EQ(edge.get("/other", "", "POST").status, 503) << "nothing is done twice";
    EXPECT_EQ(edge.admin("/origins").status, 200);
    EXPECT_NE(edge.admin("/origins").body, "") << "a kubelet reads as much as was announced";
    web.status = 200;
    EXPECT_THAT(edge.get("/static/b").body, HasSubstr("host=shop"));
    EXPECT_EQ(edge.admin("/origin/0").status, 200);
    backup.stop();
    EXPECT_EQ(edge.admin("/origin/1").status, 502);
}

TEST_F(Edge, ANewEpochLetsGoOfEverythingAndAnOldOneBringsNothingBack) {
    Origin web;
    EdgeProcess edge(edgeModel(), web.port());
    auto first = edge.get("/static/a").body;
    EXPECT_EQ(edge.admin("/epoch").body, "one");
    edge.epoch("two");
    EXPECT_EQ(edge.admin("/epoch").body, "two");
    EXPECT_NE(edge.get("/static/a").body, first);
    edge.epoch("one");
    EXPECT_EQ(cache(edge.get("/static/a")), "MISS");
    EXPECT_EQ(web.asked, 3);
}

TEST_F(Edge, AnEdgeThatLeavesSaysSo) {
    Origin web;
    EdgeProcess edge(edgeModel(), web.port());
    edge.get("/static/a?x=%2F");
    edge.leave();
    // The edge looks for the file once a second.
    std::this_thread::sleep_for(std::chrono::milliseconds(1100));
    auto answer = edge.get("/static/a?x=%2F");
    EXPECT_EQ(cache(answer), "HIT");
    EXPECT_EQ(answer.header("Connection"), "close");
    EXPECT_THAT(edge.get("/o%2Fx?y=1").body, HasSubstr(" /o%2Fx?y=1 "));
    EXPECT_EQ(edge.get("/.edge-leaving/x").status, 200) << "passed on as any other path";
}

}  // namespace
