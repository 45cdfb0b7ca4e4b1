// `spec.monitoring`, and who may read the servers' metrics.
#include <gmock/gmock.h>

#include <map>
#include <sstream>

#include "plan/balancing.h"
#include "plan/common/network_policy.h"
#include "plan/edge.h"
#include "plan/objects.h"

namespace monitoring_test {
namespace {

using namespace plan_test;
using base::Json;
using testing::ElementsAre;
using testing::Pair;
using testing::SizeIs;

api::ScalableApp withServers(bool exporters) {
    auto out = app(R"({"image":"shop:1"})", R"({"database":{"pooler":{}},
        "cache":{"highlyAvailable":false},"queue":{"queues":[{"name":"orders"}]}})");
    out.monitoring.exporters = exporters;
    return out;
}

std::vector<Json> planned(const api::ScalableApp& app, const plan::Observed& seen) {
    std::vector<Json> out;
    for (const auto& intent : plan::planApp(app, seen).intents) {
        out.push_back(intent.object);
    }
    return out;
}

std::string tierIn(const Json& object) {
    return object["metadata"]["labels"]["scalableapp.dev/tier"];
}

std::vector<std::string> tiersWithExporter(const std::vector<Json>& objects) {
    std::vector<std::string> out;
    for (const auto& object : objects) {
        const auto& containers = base::arrayAt(object, "/spec/template/spec/containers");
        if (!containers.empty() && containers.back()["name"] == "exporter") {
            out.push_back(tierIn(object));
        }
    }
    return out;
}

TEST(Exporters, ComeAndGoWithTheFieldAlthoughTemplatesAreKept) {
    plan::Observed seen{.children = {}, .now = {}};
    seen.children = planned(withServers(false), seen);
    EXPECT_THAT(tiersWithExporter(seen.children), SizeIs(0));
    seen.children = planned(withServers(true), seen);
    EXPECT_THAT(tiersWithExporter(seen.children), ElementsAre("database", "pooler", "cache"));
    EXPECT_THAT(tiersWithExporter(planned(withServers(false), seen)), SizeIs(0));
}

TEST(Scrapers, ReachOnlyTheMetricsPorts) {
    plan::Observed seen{.children = {}, .now = {}};
    EXPECT_EQ(plan::scrapersSeen(planned(withServers(true), seen)), Json::array());

    const Json peers = *base::parseJson(R"([{"namespaceSelector":{"matchLabels":{"a":"b"}}}])");
    seen.environment.scrapers = peers;
    const auto objects = planned(withServers(true), seen);
    std::map<std::string, std::vector<int>> ports;
    for (const auto& object : objects) {
        for (const auto& rule : base::arrayAt(object, "/spec/ingress")) {
            for (const auto& port : base::arrayAt(rule, "/ports")) {
                if (rule.value("from", Json()) == peers) {
                    ports[tierIn(object)].push_back(port["port"]);
                }
            }
        }
    }
    EXPECT_THAT(
        ports,
        ElementsAre(Pair("cache", ElementsAre(9187)), Pair("database", ElementsAre(8008, 9187)),
                    Pair("pooler", ElementsAre(9187)), Pair("queue", ElementsAre(15692, 9187))));
    EXPECT_EQ(plan::scrapersSeen(objects), peers);
}

class RequestLogs : public Balancing {
  protected:
    static plan::HaproxyModel logging() {
        auto out = model();
        out.requestLogs = true;
        return out;
    }

    static plan::NginxModel edgeModel() {
        plan::NginxModel out{.app = "shop", .webHost = "127.0.0.1", .requestLogs = true};
        out.cdn.paths = {{.match = "/static/*", .ttlSeconds = 60, .cacheKey = {}}};
        return out;
    }

    // Waits for it, because a proxy logs a request after it has answered.
    template <class Proxy>
    static Json lineOf(const Proxy& proxy, const std::string& id) {
        Json found;
        soon([&] {
            std::istringstream lines(proxy.log());
            for (std::string line; std::getline(lines, line);) {
                if (auto json = base::parseJson(line); json && (*json)["requestId"] == id) {
                    found = *json;
                }
            }
            return !found.is_null();
        });
        return found;
    }
};

TEST_F(RequestLogs, OneIdReachesTheClientThePodAndBothLogs) {
    const Pod web("web");
    const Balancer balancer(logging(), {{"web", {&web}}});
    const EdgeProcess edge(edgeModel(), balancer.port());
    for (const std::string path : {"/a\"b\\c", "/static/a"}) {
        const auto id = edge.get(path + "?token=secret").header("X-Request-Id");
        ASSERT_THAT(id, SizeIs(32));
        EXPECT_EQ(web.requests().back().header("x-request-id"), id);
        for (Json line : {lineOf(edge, id), lineOf(balancer, id)}) {
            EXPECT_EQ(line["path"], path) << edge.log() << balancer.log();
            EXPECT_EQ(line["method"], "GET");
            EXPECT_EQ(line["status"], 200);
        }
    }
    EXPECT_THAT(edge.log() + balancer.log(), testing::Not(testing::HasSubstr("secret")));

    const auto hit = edge.get("/static/a?token=secret");
    EXPECT_EQ(lineOf(edge, hit.header("X-Request-Id"))["cache"], "HIT");
}

TEST_F(RequestLogs, AClientsIdIsKeptOnlyIfItIsPlain) {
    const Pod web("web");
    const Balancer balancer(logging(), {{"web", {&web}}});
    const EdgeProcess edge(edgeModel(), web.port());
    for (const int port : {balancer.port(), edge.port()}) {
        const auto idFor = [&](const std::string& given) {
            const auto answer =
                ask({"127.0.0.1", port}, {.headers = "X-Request-Id: " + given + "\r\n"});
            EXPECT_EQ(web.requests().back().header("x-request-id"), answer.header("X-Request-Id"));
            return answer.header("X-Request-Id");
        };
        EXPECT_EQ(idFor("my-trace_1.2"), "my-trace_1.2");
        for (const auto& given :
             {std::string("short"), std::string("a\",\"status\":1"), std::string(65, 'a')}) {
            EXPECT_THAT(idFor(given), testing::MatchesRegex("[0-9a-f-]{32,36}"));
        }
    }
}

}  // namespace
}  // namespace monitoring_test
