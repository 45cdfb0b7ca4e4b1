// Clusters with another DNS domain, with IPv6, and with assigned user IDs.
#include "reconcile/platform.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <regex>

#include "plan/balancing.h"
#include "plan/failures.h"
#include "plan/loadbalancer/servers.h"
#include "plan/objects.h"
#include "plan/simulation.h"

namespace platform_test {
namespace {

using namespace std::chrono_literals;
using base::Json;
using plan_test::Balancing;
using testing::AllOf;
using testing::HasSubstr;
using testing::Not;
using Planned = std::map<std::string, Json>;

api::ScalableApp everyTier(const api::Platform& platform, const std::string& patch = "{}") {
    auto spec = Json::parse(R"({"loadBalancer": {"algorithm": "RoundRobin"}, "bucket": {},
        "cdn": {"paths": [{"match": "/a", "ttlSeconds": 1}]}, "migration": {"command": ["m"]},
        "database": {"pooler": {}, "backup": {}}, "cache": {"highlyAvailable": false},
        "queue": {"queues": [{"name": "a"}]}, "workers": [{"name": "w", "http": {"port": 81, "path": "/w"}}]})");
    spec.merge_patch(Json::parse(patch));
    auto out = plan_test::app(R"({"image":"shop:1"})", spec.dump());
    out.platform = platform;
    return out;
}

// By kind and name.
Planned planned(const api::ScalableApp& app, const Planned& present = {},
                bool assumeServing = true) {
    plan::Observed seen{.children = {}, .now = {}, .assumeServing = assumeServing};
    for (const auto& one : present) {
        seen.children.push_back(one.second);
    }
    Planned out;
    for (const auto& [object] : plan::planApp(app, seen).intents) {
        out[base::textAt(object, "/kind") + "/" + base::textAt(object, "/metadata/name")] = object;
    }
    return out;
}

TEST(Platform, IsFoundInThePodsEnvironment) {
    const char* file =
        "nameserver ::1\nsearch svc.svc.Company.test. svc.company.test. company.test\n";
    EXPECT_EQ(reconcile::detectPlatform(file, "fd00::1"),
              (api::Platform{.domain = "company.test", .ipv6 = true}));
    EXPECT_EQ(reconcile::detectPlatform(file, ""), api::Platform()) << "outside a pod";
    for (const char* other : {"", "search svc.office.test\n", "search a.svc.b;c svc.b;c"}) {
        EXPECT_EQ(reconcile::detectPlatform(other, "192.0.2.1"), api::Platform()) << other;
    }
}

TEST(Platform, ReachesThePluginThroughTheStatus) {
    const api::Platform other{.domain = "company.test", .ipv6 = true, .openShift = true};
    EXPECT_EQ(
        api::platformOf(api::fromJson<api::AppStatus>(plan::planApp(everyTier(other), {}).status)),
        other);
    EXPECT_FALSE(plan::planApp(everyTier({}), {}).status.contains("platform"));
}

TEST(Platform, ProxiesAndCertificatesHaveTheDomain) {
    auto objects = planned(everyTier({.domain = "company.test"}));
    for (const char* proxy : {"Deployment/shop-lb", "Deployment/shop-edge"}) {
        EXPECT_THAT(objects[proxy].dump(),
                    AllOf(HasSubstr(".svc.company.test"), Not(HasSubstr("cluster.local"))));
    }
    for (const char* server : {"StatefulSet/shop-pg", "Deployment/shop-pooler"}) {
        EXPECT_THAT(objects[server].dump(),
                    AllOf(HasSubstr(".svc.company.test"), HasSubstr(".svc.cluster.local")));
    }
    EXPECT_EQ(objects["StatefulSet/shop-backup"],
              planned(everyTier({})).at("StatefulSet/shop-backup"));
}

TEST(Platform, ErlangAndTheCachesProxyFollowTheFirstFamily) {
    for (const bool ipv6 : {false, true}) {
        // The Services count, even if the operator has guessed otherwise.
        const auto app = everyTier({.ipv6 = !ipv6}, R"({"cache": {"highlyAvailable": true}})");
        auto services = planned(app);
        EXPECT_EQ(
            services["StatefulSet/shop-rabbitmq"].dump().find("inet6_tcp") != std::string::npos,
            !ipv6);
        std::erase_if(services, [](const auto& one) { return !one.first.starts_with("Service/"); });
        for (auto& service : services) {
            service.second["spec"]["clusterIP"] = ipv6 ? "fd00::1" : "192.0.2.1";
            service.second["spec"]["ipFamilies"] =
                ipv6 ? Json::array({"IPv6", "IPv4"}) : Json::array({"IPv4", "IPv6"});
        }
        const auto objects = planned(app, services, false);
        for (const auto& [set, variable] : {std::pair("shop-rabbitmq", "\"ERL_AFLAGS\""),
                                            std::pair("shop-redis", "\"PROXY_ADDRESS\"")}) {
            EXPECT_EQ(objects.at(std::string("StatefulSet/") + set).dump().find(variable) !=
                          std::string::npos,
                      ipv6)
                << set;
        }
    }
}

TEST(Platform, OpenShiftAssignsEveryId) {
    const auto objects = planned(everyTier({.openShift = true}));
    for (const auto& [name, object] : objects) {
        for (const char* field : {"\"runAsUser\":", "\"runAsGroup\":", "\"fsGroup\":"}) {
            EXPECT_EQ(object.dump().find(field), std::string::npos) << name << field;
        }
    }
    EXPECT_THAT(objects.at("Role/shop-pg").dump(), HasSubstr("endpoints/restricted"));
    EXPECT_THAT(planned(everyTier({})).at("Role/shop-pg").dump(), Not(HasSubstr("restricted")));
}

TEST(Platform, TheUsersOwnIdHolds) {
    const auto objects =
        planned(everyTier({.openShift = true}, R"({"runAsUser": 7, "database": {"overrides":
        {"podTemplatePatch": {"spec": {"securityContext": {"runAsUser": 7}}}}}})"));
    for (const char* name : {"Deployment/shop-web", "StatefulSet/shop-pg"}) {
        EXPECT_EQ(base::intAt(objects.at(name), "/spec/template/spec/securityContext/runAsUser"),
                  7);
    }
}

TEST(Platform, SetsKeepTheirIdsThroughANewTemplate) {
    for (const bool before : {false, true}) {
        auto sets = planned(everyTier({.openShift = before}));
        std::erase_if(sets, [](const auto& one) { return !one.first.starts_with("StatefulSet/"); });
        ASSERT_EQ(sets.size(), 5U);
        const auto after = planned(
            everyTier({.openShift = !before}, R"({"imagePullSecrets": [{"name": "new"}]})"), sets);
        for (auto& [name, set] : sets) {
            const auto& pod = after.at(name)["spec"]["template"]["spec"];
            EXPECT_TRUE(pod.contains("imagePullSecrets")) << name;
            EXPECT_EQ(pod["securityContext"], set["spec"]["template"]["spec"]["securityContext"])
                << name;
        }
    }
}

TEST(Platform, OpenShiftsRefusalHasItsOwnReason) {
    const auto* failure =
        plan::failureOf(plan::Source::Creation, "",
                        "is forbidden: unable to validate against any security context constraint: "
                        "not usable by user or serviceaccount");
    EXPECT_EQ(std::string(failure->reason), "SecurityContextConstraintViolation");
}

void setWebReadyFor(plan_test::Simulation& cluster, std::chrono::seconds time) {
    for (auto* pod : cluster.pods("web")) {
        (*pod)["status"]["conditions"][0]["lastTransitionTime"] =
            base::formatTime(cluster.seen.now - time);
    }
}

TEST_F(Balancing, BalancersThatLastinglyHaveNoServerAreReported) {
    const plan_test::Balancer balancer(model(), {{"web", pods(1)}});
    plan_test::Simulation cluster(plan_test::app(
        R"({"image":"shop:1"})", R"({"loadBalancer": {"algorithm": "RoundRobin"}})"));
    cluster.settle();
    const auto reasonAfter = [&](const std::string& seconds, std::chrono::seconds webIsReadyFor) {
        setWebReadyFor(cluster, webIsReadyFor);
        auto seen = cluster.seen;
        const std::regex age(R"((last_change_seconds\{proxy="web"\}) \d+)");
        for (const auto& poll : plan::balancerServerPolls(seen)) {
            seen.answers[poll.id] = {
                200, std::regex_replace(balancer.admin(poll.path).body, age, "$1 " + seconds)};
        }
        const auto result = plan::planApp(cluster.app, seen);
        EXPECT_EQ(base::textAt(result.status, "/loadBalancer/entry"), "LoadBalancer");
        return plan_test::condition(result, "LoadBalancerReady")->reason;
    };
    EXPECT_EQ(reasonAfter("60", 60s), "Serving");
    pod(0).healthStatus = 503;
    EXPECT_TRUE(plan_test::soon([&] { return reasonAfter("60", 60s) == "NoServers"; }));
    EXPECT_EQ(reasonAfter("5", 60s), "Serving");
    EXPECT_EQ(reasonAfter("60", 5s), "Serving");
}

TEST(Platform, EdgesThatLastinglyCannotConnectAreReported) {
    plan_test::Simulation cluster(plan_test::app(
        R"({"image":"shop:1"})", R"({"cdn": {"paths": [{"match": "/a", "ttlSeconds": 1}]}})"));
    cluster.settle();
    auto& seen = cluster.seen;
    setWebReadyFor(cluster, 60s);
    plan_test::setEdgeAnswer(seen, plan_test::nameOfObject(*cluster.pods("cdn").at(0)),
                             base::textAt(cluster.last.status, "/cdn/epoch"), {false});
    const auto reasonWith = [&](const plan::PodAnswer& answer) {
        for (const auto& poll : plan::pollsOf(cluster.app, seen)) {
            if (poll.path == "/connection") {
                seen.answers[poll.id] = answer;
            }
        }
        const auto result = plan::planApp(cluster.app, seen);
        plan_test::remember(cluster.app, result);
        seen.now += 20s;
        return plan_test::condition(result, "CDNReady")->reason;
    };
    EXPECT_NE(reasonWith({502, "unreachable"}), "NoServers");
    EXPECT_NE(reasonWith({502, "unreachable"}), "NoServers");
    EXPECT_EQ(reasonWith({502, "unreachable"}), "NoServers");
    EXPECT_NE(reasonWith({200, ""}), "NoServers") << "the web pods are only slow";
}

}  // namespace
}  // namespace platform_test
