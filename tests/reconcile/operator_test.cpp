// The operator as it runs: threads, watches, queue and all, on an API server in memory.
#include "reconcile/operator.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <atomic>

#include "reconcile/resources.h"
#include "reconcile/running.h"
#include "reconcile/world.h"

namespace {

using base::Json;
using test::Running;
using test::typeOf;
using testing::HasSubstr;

bool has(test::ApiServer& server, const char* kind, const std::string& name,
         const std::string& namespace_ = "ns") {
    return server.find(typeOf(kind), {namespace_, name}).has_value();
}

TEST(Operator, TurnsAnAppIntoObjectsAndKeepsThem) {
    auto server = std::make_shared<test::ApiServer>();
    Running running(server);
    server->put(reconcile::scalableApps(), test::autoscaled());
    ASSERT_TRUE(server->waitFor([&] {
        auto app = server->find(reconcile::scalableApps(), {"ns", "shop"});
        return has(*server, "HorizontalPodAutoscaler", "shop-web") &&
               base::at(*app, "/status/conditions") != nullptr;
    }));
    server->drop(typeOf("Service"), {"ns", "shop"});
    EXPECT_TRUE(server->waitFor([&] { return has(*server, "Service", "shop"); }));
    server->edit(typeOf("Deployment"), {"ns", "shop-web"}, [](Json& object) {
        object["spec"]["template"]["spec"]["containers"][0]["image"] = "evil:1";
    });
    EXPECT_TRUE(server->waitFor([&] {
        auto deployment = server->find(typeOf("Deployment"), {"ns", "shop-web"});
        return base::stringAt(*deployment, "/spec/template/spec/containers/0/image") == "shop:1";
    }));
    EXPECT_THAT(running.manager.metrics().text(),
                HasSubstr("scalableapp_ready{name=\"shop\",namespace=\"ns\"} 0"));
    server->drop(reconcile::scalableApps(), {"ns", "shop"});
    EXPECT_TRUE(server->waitFor([&] {
        return running.manager.metrics().text().find("scalableapp_ready{") == std::string::npos;
    }));
}

TEST(Operator, ExportsTheAvailabilityTargetAndTheWarnings) {
    auto server = std::make_shared<test::ApiServer>();
    Running running(server);
    Json app = test::autoscaled();
    app["spec"]["monitoring"]["availabilityTarget"] = "99.5";
    app["spec"]["bucket"]["publicEndpoint"] = true;
    server->put(reconcile::scalableApps(), app);
    const auto exports = [&](const char* text) {
        return running.manager.metrics().text().find(text) != std::string::npos;
    };
    const char* target = R"(availability_target_percent{name="shop",namespace="ns"} 99.5)";
    const char* warning = R"(reason="BucketNotServed")";
    EXPECT_TRUE(server->waitFor([&] { return exports(target) && exports(warning); }));
    server->drop(reconcile::scalableApps(), {"ns", "shop"});
    EXPECT_TRUE(server->waitFor([&] { return !exports(target) && !exports(warning); }));
}

TEST(Operator, WatchesOnlyTheNamespacesItIsGiven) {
    auto server = std::make_shared<test::ApiServer>();
    Running running(server, {"one", "two"});
    for (const char* namespace_ : {"three", "one", "two"}) {
        auto app = test::app();
        app["metadata"]["namespace"] = namespace_;
        server->put(reconcile::scalableApps(), app);
    }
    EXPECT_TRUE(server->waitFor([&] {
        return has(*server, "Deployment", "shop-web", "one") &&
               has(*server, "Deployment", "shop-web", "two");
    }));
    EXPECT_FALSE(has(*server, "Deployment", "shop-web", "three"));
    for (const auto& request : server->requests()) {
        // What the server offers is no object of anybody.
        bool discovery = request.target == "/api/v1";
        EXPECT_TRUE(discovery || request.target.find("/namespaces/") != std::string::npos)
            << request.target;
    }
}

TEST(Operator, TakesWhatNobodyNamedFromItsRegistry) {
    auto server = std::make_shared<test::ApiServer>();
    Running running(server, {}, {.imageRegistry = "registry.example/mirror"});
    auto app = test::app();
    app["spec"]["loadBalancer"]["algorithm"] = "RoundRobin";
    server->put(reconcile::scalableApps(), app);
    const kube::ObjectKey balancers{"ns", "shop-lb"};
    ASSERT_TRUE(server->waitFor([&] { return has(*server, "Deployment", balancers.name); }));
    EXPECT_EQ(base::textAt(*server->find(typeOf("Deployment"), balancers),
                           "/spec/template/spec/containers/0/image"),
              "registry.example/mirror/" + api::LoadBalancer().image);
}

TEST(Operator, ClosesProxiesWhenTold) {
    auto server = std::make_shared<test::ApiServer>();
    Running running(server, {}, {.metricsReaders = Json::array()});
    auto app = test::app();
    app["spec"]["loadBalancer"]["algorithm"] = "RoundRobin";
    server->put(reconcile::scalableApps(), app);
    EXPECT_TRUE(server->waitFor([&] { return has(*server, "NetworkPolicy", "shop-lb"); }));
}

const kube::ResourceType kConfigMaps{"", "v1", "configmaps", "ConfigMap", true};

Json configMap(const std::string& value) {
    return {{"apiVersion", "v1"},
            {"kind", "ConfigMap"},
            {"metadata", {{"name", "config"}, {"namespace", "ns"}}},
            {"data", {{"a", value}}}};
}

TEST(Operator, GivesPodsAChangedConfigMapAndReadsNone) {
    auto server = std::make_shared<test::ApiServer>();
    std::atomic<int> whole = 0;
    server->onRequest([&](const kube::HttpRequest& request)
                          -> std::optional<kube::ApiResult<kube::HttpResponse>> {
        // Of a watch the server in memory knows no header.
        bool listed = request.target.find("/configmaps") != std::string::npos &&
                      request.target.find("watch=true") == std::string::npos;
        whole += listed && request.accept.find("as=PartialObjectMetadata") == std::string::npos;
        return std::nullopt;
    });
    server->put(kConfigMaps, configMap("1"));
    Running running(server);
    Json source{{"configMapRef", {{"name", "config"}}}};
    server->put(reconcile::scalableApps(), test::app({{"envFrom", Json::array({source})}}));
    auto noted = [&](const char* where) {
        auto deployment = server->find(typeOf("Deployment"), {"ns", "shop-web"});
        const auto* notes = deployment ? base::at(*deployment, where) : nullptr;
        return notes == nullptr ? "" : notes->value("scalableapp.dev/config", "");
    };
    ASSERT_TRUE(server->waitFor([&] { return !noted("/metadata/annotations").empty(); }));
    EXPECT_EQ(noted("/spec/template/metadata/annotations"), "");
    server->edit(kConfigMaps, {"ns", "config"}, [](Json& object) { object["data"]["a"] = "2"; });
    EXPECT_TRUE(server->waitFor([&] {
        auto now = noted("/spec/template/metadata/annotations");
        return !now.empty() && now == noted("/metadata/annotations");
    }));
    EXPECT_EQ(whole, 0);
}

TEST(Operator, ListsNoSecretAndOnlyLabelledChildren) {
    auto server = std::make_shared<test::ApiServer>();
    Running running(server);
    EXPECT_TRUE(server->waitFor(
        [&] { return server->openWatches() == reconcile::childTypes().size() + 1; }));
    for (const auto& request : server->requests()) {
        EXPECT_EQ(request.target.find("secrets"), std::string::npos);
        EXPECT_EQ(request.target.find("configmaps"), std::string::npos);
        if (request.target.find("/scalableapps") == std::string::npos) {
            EXPECT_THAT(request.target, HasSubstr("labelSelector=scalableapp.dev"));
        }
    }
}

}  // namespace
