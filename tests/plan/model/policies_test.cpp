// What admission policies require of an application's objects, through changes of a running one.
#include <gmock/gmock.h>

#include <map>
#include <set>
#include <string>

#include "plan/model/short_walks.h"

namespace model_test {
namespace {

using base::Json;
using base::textAt;

constexpr const char* kTiersUnderPolicies = R"({
    "web": {"image": "shop:1", "ports": [{"name": "metrics", "port": 9090}],
            "volumes": [{"name": "tmp", "mountPath": "/tmp", "emptyDir": {}}]},
    "loadBalancer": {"algorithm": "RoundRobin", "exposure": "Ingress", "host": "shop.example.com"},
    "cdn": {"paths": [{"match": "/a", "ttlSeconds": 60}]},
    "database": {"replicas": 1, "pooler": {}, "backup": {}}, "cache": {}, "bucket": {},
    "queue": {"queues": [{"name": "a"}]}, "workers": [{"name": "a", "queue": "a", "replicas": 1}],
    "migration": {"command": ["migrate"]}, "jobs": [{"name": "a", "schedule": "@daily", "command": ["a"]}]})";

std::string withTeam(const char* team) {
    return base::dumpJson(
        {{"commonMetadata",
          {{"labels", Json::array({{{"name", "team"}, {"value", team}}})},
           {"annotations", Json::array({{{"name", "owner"}, {"value", team}}})}}}});
}

// Kubernetes creates ReplicaSets and revisions from a template, and nothing changes them.
void expectTeamEverywhere(const ModelCluster& cluster, const std::string& team) {
    for (const auto& [kind, objects] : cluster.objects()) {
        for (const auto& [name, stored] : objects) {
            if (kind != "ReplicaSet") {
                EXPECT_EQ(textAt(stored.object, "/metadata/labels/team"), team) << kind << name;
                EXPECT_EQ(textAt(stored.object, "/metadata/annotations/owner"), team)
                    << kind << name;
            }
        }
    }
}

std::set<std::string> podUidsOf(const ModelCluster& cluster) {
    std::set<std::string> out;
    for (const auto& pod : cluster.all("Pod")) {
        out.insert(textAt(pod.second.object, "/metadata/uid"));
    }
    return out;
}

TEST(CommonMetadata, IsOnEveryObjectAndTemplateOfANewApplication) {
    auto spec = base::parseJson(kTiersUnderPolicies).value();
    spec.merge_patch(base::parseJson(withTeam("blue")).value());
    ModelCluster cluster(base::dumpJson(spec));
    cluster.distortPlan = [](const plan::Plan& planned) {
        EXPECT_THAT(planned.metadata, testing::IsEmpty()) << "a policy would have refused it";
    };
    cluster.settle();
    ASSERT_TRUE(cluster.isReady());
    expectTeamEverywhere(cluster, "blue");
    ASSERT_FALSE(cluster.secrets().empty());
    for (const auto& [name, secret] : cluster.secrets()) {
        EXPECT_EQ(textAt(secret, "/metadata/labels/team"), "blue") << name;
    }
    for (const auto& [name, cronJob] : cluster.all("CronJob")) {
        EXPECT_EQ(textAt(cronJob.object, "/spec/jobTemplate/metadata/labels/team"), "blue") << name;
        EXPECT_EQ(textAt(cronJob.object, "/spec/jobTemplate/spec/template/metadata/labels/team"),
                  "blue");
    }
}

TEST(CommonMetadata, ComesChangesAndGoesWithoutARestart) {
    ModelCluster cluster(kTiersUnderPolicies);
    cluster.settle();
    const auto pods = podUidsOf(cluster);
    for (const char* team : {"blue", "red", ""}) {
        cluster.edit(*team == '\0' ? R"({"commonMetadata": null})" : withTeam(team));
        cluster.settle();
        EXPECT_TRUE(cluster.isReady());
        EXPECT_EQ(podUidsOf(cluster), pods) << team;
        expectTeamEverywhere(cluster, team);
    }
}

TEST(CommonMetadata, ReachesATemplateWithItsNextChange) {
    ModelCluster cluster(R"({"web": {"image": "shop:1"}})");
    cluster.settle();
    cluster.edit(withTeam("blue"));
    cluster.settle();
    const auto labelOfTemplate = [&] {
        return textAt(cluster.find("Deployment", "shop-web")->object,
                      "/spec/template/metadata/labels/team");
    };
    EXPECT_EQ(labelOfTemplate(), "");
    cluster.edit(kSecondImage);
    cluster.settle();
    EXPECT_EQ(labelOfTemplate(), "blue");
}

TEST(CommonMetadata, ReachesATemplateWhosePodsAPolicyRefuses) {
    ModelCluster cluster(R"({"web": {"image": "shop:1"}})");
    cluster.settle();
    cluster.edit(withTeam("blue"));
    for (const auto& [message, expected] : std::map<std::string, std::string>{
             {"exceeded quota: pods", ""}, {"admission webhook denied the request", "blue"}}) {
        auto seen = cluster.observe();
        for (auto& child : seen.children) {
            if (child["kind"] == "Deployment") {
                child["status"]["conditions"].push_back(
                    {{"type", "ReplicaFailure"}, {"status", "True"}, {"message", message}});
            }
        }
        for (const auto& intent : plan::planApp(cluster.app(), seen).intents) {
            if (intent.object["kind"] == "Deployment") {
                EXPECT_EQ(textAt(intent.object, "/spec/template/metadata/labels/team"), expected);
            }
        }
    }
}

TEST(CommonMetadata, GivesWayToTheLabelsOfATier) {
    ModelCluster cluster(
        R"({"web": {"image": "shop:1", "overrides": {"labels": [{"name": "team", "value": "web"}]}}})");
    cluster.settle();
    for (const auto& edit : {withTeam("blue"), std::string(R"({"commonMetadata": null})")}) {
        cluster.edit(edit);
        cluster.settle();
        for (const auto& [name, pod] : cluster.all("Pod")) {
            EXPECT_EQ(textAt(pod.object, "/metadata/labels/team"), "web") << name;
        }
    }
}

// Also while tiers start, when several Services lead to the same pods.
TEST(ServiceSelectors, AreNeverTheSame) {
    ModelCluster cluster(kTiersUnderPolicies);
    size_t most = 0;
    cluster.distortPlan = [&](const plan::Plan& planned) {
        std::map<std::string, std::string> bySelector;
        for (const auto& intent : planned.intents) {
            const auto* selector = base::at(intent.object, "/spec/selector");
            if (intent.object["kind"] == "Service" && selector != nullptr) {
                const auto name = textAt(intent.object, "/metadata/name");
                const auto [first, isNew] =
                    bySelector.emplace(nlohmann::json(*selector).dump(), name);
                EXPECT_TRUE(isNew) << name << " and " << first->second;
            }
        }
        most = std::max(most, bySelector.size());
    };
    for (const char* edit : {"{}", R"({"cdn": null, "web": {"canary": {}}})", kAddEdges,
                             R"({"database": {"replicas": 0}, "zones": [{"name": "a"}]})"}) {
        cluster.edit(edit);
        cluster.settle();
    }
    EXPECT_GT(most, 15U);
}

}  // namespace
}  // namespace model_test
