// The operator's registry and default images apply where an application names no image.
#include "plan/default_images.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <set>

#include "plan/plan.h"

namespace {

using base::Json;
using testing::IsSupersetOf;
using testing::UnorderedElementsAre;

constexpr const char* kRegistry = "registry.example/mirror";

Json objectWith(const std::string& spec) {
    return {{"apiVersion", api::kApiVersion},
            {"kind", api::kKind},
            {"metadata", {{"name", "shop"}, {"namespace", "ns"}, {"uid", "app-uid"}}},
            {"spec", *base::parseJson(spec)}};
}

api::ScalableApp appWith(const std::string& spec, const plan::DefaultImages& images) {
    auto app = api::parseScalableApp(objectWith(spec));
    if (!app) {
        ADD_FAILURE() << app.error().message;
        return {};
    }
    plan::useDefaultImages(*app, objectWith(spec), images);
    return *app;
}

// The workloads of a first plan, as the API server keeps them.
std::vector<Json> childrenOf(const api::ScalableApp& app) {
    std::vector<Json> out;
    for (const auto& intent : plan::objectsOf(app).intents) {
        out.push_back(intent.object);
    }
    return out;
}

std::set<std::string> imagesOf(const api::ScalableApp& app) {
    std::set<std::string> out;
    for (const auto& child : childrenOf(app)) {
        for (const auto& container : base::arrayAt(child, "/spec/template/spec/containers")) {
            out.insert(base::textAt(container, "/image"));
        }
    }
    return out;
}

TEST(ImageRegistry, GivesWhatNobodyNamed) {
    auto app = appWith(R"({"web":{"image":"nginx:1"},"loadBalancer":{"algorithm":"RoundRobin"},
        "cdn":{"paths":[{"match":"/static/*","ttlSeconds":60}]},"database":{},"queue":{"queues":[{"name":"a"}]},
        "cache":{"purpose":"CacheAndSession","highlyAvailable":true}})",
                       {.registry = kRegistry});
    std::set<std::string> expected{"nginx:1"};
    for (const auto& image : {api::LoadBalancer().image, api::Cdn().image, api::Database().image,
                              api::Cache().image, api::Queue().image}) {
        expected.insert(std::string(kRegistry) + "/" + image);
    }
    EXPECT_EQ(imagesOf(app), expected);
}

TEST(ImageRegistry, LeavesWhatPeopleNamed) {
    auto app = appWith(R"({"web":{"image":"shop:1"},"database":{"image":"postgres:15"},
        "loadBalancer":{"algorithm":"RoundRobin","image":"images.example/haproxy:3.2"}})",
                       {.registry = kRegistry});
    EXPECT_THAT(imagesOf(app),
                UnorderedElementsAre("shop:1", "postgres:15", "images.example/haproxy:3.2"));
}

TEST(ImageRegistry, NoneChangesNothing) {
    auto app = appWith(R"({"web":{"image":"shop:1"},"cache":{"purpose":"Session"}})", {});
    EXPECT_THAT(imagesOf(app),
                UnorderedElementsAre("shop:1", api::Cache().image, api::LoadBalancer().image));
}

TEST(ImageRegistry, ServesTheCachesProxyWhateverTheLoadBalancerNames) {
    auto app = appWith(R"({"web":{"image":"shop:1"},"cache":{},
        "loadBalancer":{"image":"images.example/haproxy:3.2"}})",
                       {.registry = kRegistry});
    EXPECT_THAT(imagesOf(app), IsSupersetOf({std::string(kRegistry) + "/" + api::kHaproxyImage}));
}

TEST(DefaultImages, ReplaceTheBuiltInOnesAndComeFromTheRegistryUnlessTheyNameOne) {
    auto app = appWith(R"({"web":{"image":"shop:1"},"database":{},"cache":{}})",
                       {.registry = "mirror.example",
                        .byTier = {{"database", "team/postgres:17.2"},
                                   {"cache", "images.example/redis:8"},
                                   {"loadBalancer", "haproxy:3.2"}}});
    EXPECT_THAT(imagesOf(app),
                UnorderedElementsAre("shop:1", "mirror.example/team/postgres:17.2",
                                     "images.example/redis:8", "mirror.example/haproxy:3.2"));
}

TEST(DefaultImages, LeaveAVersionThatWasPinnedToTheBuiltInOne) {
    auto app = appWith(R"({"web":{"image":"shop:1"},"database":{"image":")" +
                           std::string(api::kPostgresImage) + R"("}})",
                       {.byTier = {{"database", "postgres:18.1"}}});
    EXPECT_EQ(app.database->image, api::kPostgresImage);
}

TEST(DefaultImages, AreToldByWhatTheOperatorMade) {
    const std::string spec = R"({"web":{"image":"images.example/nginx:1"},"cdn":{"paths":
        [{"match":"/static/*","ttlSeconds":60}]},"cache":{"highlyAvailable":false}})";
    for (const auto& images : std::vector<plan::DefaultImages>{
             {},
             {.registry = kRegistry},
             {.byTier = {{"cache", "redis:8"}, {"cdn", "nginx:1.29"}}}}) {
        auto seen = plan::imagesSeen(objectWith(spec), childrenOf(appWith(spec, images)));
        EXPECT_EQ(seen.registry, images.registry);
        EXPECT_EQ(seen.byTier, images.byTier);
    }
}

constexpr const char* kWithEveryPod = R"({"web": {"image": "shop:1"},
    "imagePullSecrets": [{"name": "shared"}], "loadBalancer": {"algorithm": "RoundRobin"},
    "cdn": {"paths": [{"match": "/a", "ttlSeconds": 1}]}, "queue": {"queues": [{"name": "a"}]},
    "cache": {"overrides": {"imagePullSecrets": [{"name": "of-cache"}]}},
    "database": {"backup": {}, "sharding": {"logicalShards": 2, "clusters": 2}},
    "workers": [{"name": "a", "overrides": {"imagePullSecrets": [{"name": "own"}]}}],
    "migration": {"command": ["a"]}, "jobs": [{"name": "a", "schedule": "@daily", "command": ["a"]}]})";

TEST(PrivateRegistry, OnePullSecretReachesEveryPod) {
    size_t pods = 0;
    for (const auto& child : childrenOf(appWith(kWithEveryPod, {}))) {
        const auto* pod = base::at(child, "/spec/template/spec");
        pod = pod != nullptr ? pod : base::at(child, "/spec/jobTemplate/spec/template/spec");
        if (pod == nullptr) {
            continue;
        }
        ++pods;
        const auto secrets = base::dumpJson(pod->value("imagePullSecrets", Json()));
        EXPECT_THAT(secrets, testing::HasSubstr("shared")) << child["metadata"]["name"];
        if (base::textAt(*pod, "/initContainers/0/name") == "await-servers") {
            EXPECT_THAT(secrets, testing::HasSubstr("of-cache")) << child["metadata"]["name"];
        }
    }
    EXPECT_GE(pods, 16U);
}

TEST(FullImageNames, AreForNewServersAndRestartNoRunningOne) {
    const Json object = objectWith(kWithEveryPod);
    const auto ofEarlierRelease = appWith(kWithEveryPod, {});
    auto created = ofEarlierRelease;
    plan::useFullImageNames(created, object, {});
    for (const auto& image : imagesOf(created)) {
        EXPECT_TRUE(image.starts_with(api::kDefaultImageDomain) || image == "shop:1" ||
                    image.starts_with("scalableapp-patroni:"))
            << image;
    }
    for (const auto& running : {ofEarlierRelease, created}) {
        auto again = appWith(kWithEveryPod, plan::imagesSeen(object, childrenOf(running)));
        plan::useFullImageNames(again, object, childrenOf(running));
        EXPECT_EQ(childrenOf(again), childrenOf(running));
    }
}

}  // namespace
