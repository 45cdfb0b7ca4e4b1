// A new default image waits for a restart, and a pin of the image that runs changes nothing.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <map>
#include <string>
#include <vector>

#include "plan/default_images.h"
#include "plan/plan.h"
#include "plan/stateful/kept_template.h"

namespace {

using base::Json;
using testing::HasSubstr;
using testing::Not;

const plan::DefaultImages kNextRelease{.byTier = {{"database", "postgres:18.99"},
                                                  {"cache", "redis:8.8.99"},
                                                  {"queue", "rabbitmq:4.3.99"},
                                                  {"loadBalancer", "haproxy:3.4.99"},
                                                  {"cdn", "nginx:1.30.99"}}};

// Plans as the reconciler does, and takes the plan for the cluster's objects.
class NewDefaultImages : public testing::Test {
  protected:
    void settle(const plan::DefaultImages& images) {
        for (int pass = 0; pass < 3; ++pass) {
            auto app = api::parseScalableApp(object_);
            ASSERT_TRUE(app.ok()) << app.error().message;
            plan::useDefaultImages(*app, object_, images);
            plan::useFullImageNames(*app, object_, seen_.children, images.registry);
            const auto planned = plan::planApp(*app, seen_);
            object_["status"] = planned.status;
            requeueAfter_ = planned.requeueAfter;
            seen_.children.clear();
            for (const auto& intent : planned.intents) {
                auto& child = seen_.children.emplace_back(intent.object);
                child["metadata"]["uid"] = base::textAt(child, "/metadata/name");
                child["status"] = {{"readyReplicas", 1}};
            }
        }
    }

    std::map<std::string, Json> templates() const {
        std::map<std::string, Json> out;
        for (const auto& child : seen_.children) {
            if (const auto* pod = base::at(child, "/spec/template")) {
                out[base::textAt(child, "/metadata/name")] = *pod;
            }
        }
        return out;
    }

    Json& workload(const std::string& name) {
        return *std::ranges::find_if(seen_.children, [&](const Json& child) {
            return child.at("metadata").at("name") == name && child.contains("spec") &&
                   child.at("spec").contains("template");
        });
    }

    std::string imageOf(const std::string& name) {
        return base::textAt(workload(name), "/spec/template/spec/containers/0/image");
    }

    std::string status() const { return base::dumpJson(object_.at("status")); }

    Json object_ = Json::parse(R"({"apiVersion": "scalableapp.dev/v1alpha1", "kind": "ScalableApp",
        "metadata": {"name": "shop", "namespace": "ns", "uid": "app-uid", "generation": 1},
        "spec": {"web": {"image": "shop:1"}, "loadBalancer": {"algorithm": "RoundRobin"},
                 "cdn": {"paths": [{"match": "/a", "ttlSeconds": 1}]}, "cache": {},
                 "queue": {"queues": [{"name": "a"}]}, "database": {"backup": {}, "pooler": {}}}})");
    plan::Observed seen_{.children = {}, .now = {}, .assumeServing = true};
    std::optional<std::chrono::milliseconds> requeueAfter_;
};

TEST_F(NewDefaultImages, ReachProxiesAtOnceAndServersAtTheirRestart) {
    settle({});
    const auto before = templates();
    ASSERT_GE(before.size(), 8U);
    settle(kNextRelease);
    for (const auto& [name, pod] : templates()) {
        if (name != "shop-lb" && name != "shop-edge") {
            EXPECT_EQ(Json::diff(before.at(name), pod), Json::array()) << name;
        }
    }
    EXPECT_EQ(imageOf("shop-lb"), "haproxy:3.4.99");
    EXPECT_EQ(imageOf("shop-edge"), "nginx:1.30.99");
    for (const std::string tier : {"database", "cache", "queue"}) {
        EXPECT_THAT(status(), HasSubstr("--tier " + tier));
    }
    for (const std::string tier : {"loadBalancer", "cdn"}) {
        EXPECT_THAT(status(), Not(HasSubstr("--tier " + tier)));
    }
    for (auto& child : seen_.children) {
        child["metadata"]["annotations"][plan::kRestartRequested] = "now";
    }
    settle(kNextRelease);
    EXPECT_EQ(imageOf("shop-pg"), "postgres:18.99");
    EXPECT_THAT(base::dumpJson(Json(templates())), Not(HasSubstr(api::kHaproxyImage)));
    EXPECT_THAT(base::dumpJson(Json(templates())), Not(HasSubstr(api::kRedisImage)));
}

TEST_F(NewDefaultImages, ComeWithTheNextChangeOfThePodsAndEndWithADowngrade) {
    const plan::DefaultImages withDigest{
        .byTier = {{"database", "postgres:18.2@sha256:" + std::string(64, 'a')}}};
    settle(withDigest);
    const auto before = templates();
    settle({.byTier = {{"database", "postgres:18.99"}}});
    EXPECT_EQ(templates(), before);
    settle(withDigest);
    EXPECT_THAT(status(), Not(HasSubstr("RestartPending")));
    settle(kNextRelease);
    object_["spec"]["database"]["resources"]["limits"]["memory"] = "3Gi";
    settle(kNextRelease);
    EXPECT_EQ(imageOf("shop-pg"), "postgres:18.99");
}

TEST_F(NewDefaultImages, AreNotWhatTheSpecAsksFor) {
    settle({});
    const auto before = templates();
    object_["spec"]["database"]["image"] = "postgres:18.2";
    settle({});
    EXPECT_EQ(imageOf("shop-pg"), "postgres:18.2");
    object_["spec"]["database"].erase("image");
    settle({});
    EXPECT_EQ(templates().at("shop-pg"), before.at("shop-pg"));
}

TEST_F(NewDefaultImages, APinOfTheRunningImageChangesNothing) {
    const std::string name = api::kPostgresImage;
    for (const std::string registry : {"", "images.example/mirror"}) {
        seen_.children.clear();
        object_["spec"]["database"].erase("image");
        settle({.registry = registry});
        const auto before = templates();
        settle({.registry = registry, .byTier = {{"database", name}}});
        EXPECT_EQ(templates(), before) << "in the chart";
        EXPECT_THAT(status(), Not(HasSubstr("RestartPending")));
        const auto spellings =
            registry.empty() ? std::vector{name, "library/" + name, api::kDefaultImageDomain + name,
                                           std::string("index.") + api::kDefaultImageDomain + name}
                             : std::vector{name, "library/" + name, imageOf("shop-pg")};
        for (const auto& spelling : spellings) {
            object_["spec"]["database"]["image"] = spelling;
            settle({.registry = registry, .byTier = {{"database", "postgres:18.99"}}});
            EXPECT_EQ(templates(), before) << spelling;
            EXPECT_THAT(status(), Not(HasSubstr("RestartPending")));
        }
    }
}

TEST_F(NewDefaultImages, APinOfAnEarlierDefaultStaysInTheMirror) {
    settle({.registry = "images.example", .byTier = {{"database", "postgres:18.2"}}});
    object_["spec"]["database"]["image"] = "postgres:18.2";
    settle({.registry = "images.example"});
    EXPECT_EQ(imageOf("shop-pg"), "images.example/postgres:18.2");
}

TEST_F(NewDefaultImages, TheFullNameReplacesAShortOneThatTheRuntimeRefuses) {
    object_["spec"]["database"]["image"] = "postgres:18.2";
    settle({});
    const auto full = std::string(api::kDefaultImageDomain) + "library/postgres:18.2";
    object_["spec"]["database"]["image"] = full;
    settle({});
    EXPECT_EQ(imageOf("shop-pg"), "postgres:18.2");
    seen_.children.push_back(Json::parse(R"({"kind": "Pod", "metadata": {"name": "shop-pg-0"},
        "status": {"containerStatuses": [{"image": "postgres:18.2",
                                          "state": {"waiting": {"reason": "ImageInspectError"}}}]}})"));
    settle({});
    EXPECT_EQ(imageOf("shop-pg"), full);
}

TEST_F(NewDefaultImages, AreOverdueAfterThirtyDays) {
    settle({});
    settle(kNextRelease);
    seen_.now += std::chrono::days(30) - std::chrono::seconds(1);
    settle(kNextRelease);
    EXPECT_THAT(status(), Not(HasSubstr("RestartOverdue")));
    EXPECT_THAT(requeueAfter_, testing::Optional(testing::Lt(std::chrono::seconds(2))));
    seen_.now += std::chrono::seconds(1);
    settle(kNextRelease);
    EXPECT_THAT(status(), HasSubstr("RestartOverdue"));
}

}  // namespace
