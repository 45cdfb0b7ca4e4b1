// What the database needs on other people's clusters: identities, buckets and storage drivers. Also
// which of its pods get the CA's key.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "plan/backup/repository.h"
#include "plan/database/members.h"
#include "plan/plan.h"

namespace database_test {
namespace {

using base::Json;
using base::textAt;
using testing::HasSubstr;

Json plannedPod(const plan::Plan& plan, const std::string& kind, const std::string& name) {
    const auto* object = find(plan, kind, name);
    EXPECT_NE(object, nullptr) << name;
    const auto* job = object == nullptr ? nullptr : base::at(*object, "/spec/jobTemplate");
    return object == nullptr ? Json() : (job != nullptr ? *job : *object)["spec"]["template"];
}

// The containers that can read `ca.key`.
std::vector<std::string> holdersOfTheKey(const Json& pod) {
    std::vector<std::string> out;
    for (const auto& volume : base::arrayAt(pod, "/spec/volumes")) {
        if (textAt(volume, "/secret/secretName") != "shop-pg-ca" ||
            textAt(volume, "/secret/items/0/key") == "ca.crt") {
            continue;
        }
        for (const char* list : {"/spec/initContainers", "/spec/containers"}) {
            for (const auto& container : base::arrayAt(pod, list)) {
                for (const auto& mount : base::arrayAt(container, "/volumeMounts")) {
                    if (mount["name"] == volume["name"]) {
                        out.push_back(textAt(container, "/name"));
                    }
                }
            }
        }
    }
    return out;
}

std::string platformWarning(const plan::Plan& plan, const std::string& reason) {
    for (const auto& warning : base::arrayAt(plan.status, "/warnings")) {
        if (warning["reason"] == reason) {
            return textAt(warning, "/message");
        }
    }
    return "";
}

TEST(CaKey, IsKeptFromPgBouncerAndTheRehearsal) {
    const auto shop = app(R"({"replicas": 0, "pooler": {}, "backup": {}})");
    auto seen = running(shop, {{"leader"}});
    std::erase_if(seen.children, [](const Json& child) { return child["kind"] == "Deployment"; });
    const auto holders = [&](const char* kind, const char* name) {
        return holdersOfTheKey(plannedPod(plan::planApp(shop, seen), kind, name));
    };
    EXPECT_THAT(holders("Deployment", "shop-pooler"), testing::ElementsAre("signer"));
    EXPECT_THAT(holders("CronJob", "shop-rehearsal"), testing::ElementsAre("patroni"));
}

std::string withRole(const std::string& role) {
    return R"({"replicas": 0, "sharding": {"logicalShards": 2, "clusters": 2},
               "backup": {"encryptionSecretName": "phrase", "gcs": {"bucket": "b"}},
               "serviceAccount": {"labels": [{"name": "use", "value": "true"}],
                                  "annotations": [{"name": "role", "value": ")" +
           role + R"("}]}})";
}

TEST(CloudIdentity, IsOnEveryServiceAccountBeforeItsPods) {
    std::vector<std::string> accounts;
    for (const auto& [object] : plan::objectsOf(app(withRole("a"))).intents) {
        if (object["kind"] == "ServiceAccount") {
            EXPECT_EQ(textAt(object, "/metadata/annotations/role"), "a");
            EXPECT_EQ(textAt(object, "/metadata/labels/use"), "true");
            accounts.push_back(textAt(object, "/metadata/name"));
        } else if (object["kind"] == "StatefulSet") {
            EXPECT_THAT(accounts, testing::Contains(
                                      textAt(object, "/spec/template/spec/serviceAccountName")));
        }
    }
    EXPECT_THAT(accounts, testing::ElementsAre("shop-pg", "shop-pg-s1"));
}

TEST(CloudIdentity, AChangeReplacesTheMembersAndTheBackupPod) {
    const auto seen = running(app(withRole("a")), {{"leader"}});
    const auto same = plan::planApp(app(withRole("a")), seen);
    const auto changed = plan::planApp(app(withRole("b")), seen);
    for (const char* name : {"shop-pg", "shop-backup-gs"}) {
        EXPECT_NE(plannedPod(same, "StatefulSet", name), plannedPod(changed, "StatefulSet", name))
            << name;
    }
}

TEST(CloudIdentity, TheStatusHasTheCredentialsOfEachPod) {
    const auto shop = app(R"({"replicas": 0, "backup": {"encryptionSecretName": "phrase",
        "azure": {"account": "data", "container": "b", "secretName": "keys"}}})");
    const Json repository = plan::contract::toJson(plan::repositorySettings(plan::clusterOf(shop)));
    EXPECT_EQ(textAt(repository, "/azure/account"), "data");
    auto seen = running(shop, {{"leader", {.tags = R"({"archive": {"credentials": "SAS"}})"}}});
    seen.answers["backup/status/shop-backup-az-0"] = {
        200, base::dumpJson({{"id", repository["id"]}, {"credentials", "AccountKey"}})};
    const auto plan = plan::planApp(shop, seen);
    EXPECT_EQ(plan.status["backup"]["credentials"],
              Json({{"backupPod", "AccountKey"}, {"primary", "SAS"}}));
    EXPECT_EQ(plan.status["backup"]["location"], "azure://data/b/ns/shop/app-uid");
    EXPECT_THAT(base::dumpJson(plannedPod(plan, "StatefulSet", "shop-pg")),
                HasSubstr("/etc/scalableapp/azure"));
}

TEST(StorageDriver, AVolumeThatDoesNotGrowIsReported) {
    const auto shop = app(R"({"replicas": 0, "storage": {"sizeGiB": 20}})");
    auto seen = running(shop, {{"leader"}});
    const auto warning = [&] {
        return platformWarning(plan::planApp(shop, seen), "VolumeNotResized");
    };
    EXPECT_EQ(warning(), "");
    auto& status = (*find(seen, "PersistentVolumeClaim", "data-shop-pg-0"))["status"];
    status["capacity"]["storage"] = "10Gi";
    EXPECT_THAT(warning(), HasSubstr("data-shop-pg-0 has 10Gi of the 20Gi that it requests (no "));

    status["conditions"] =
        Json::array({{{"type", "Resizing"}, {"lastTransitionTime", base::formatTime(seen.now)}}});
    EXPECT_EQ(warning(), "");
    EXPECT_LE(plan::planApp(shop, seen).requeueAfter.value(), std::chrono::seconds(301));
    seen.now += std::chrono::minutes(6);
    EXPECT_THAT(warning(), HasSubstr("(Resizing)"));
    status["conditions"].push_back({{"type", "ControllerResizeError"},
                                    {"message", "quota exceeded"},
                                    {"lastTransitionTime", base::formatTime(seen.now)}});
    EXPECT_THAT(warning(), HasSubstr("ControllerResizeError: quota exceeded"));
}

TEST(MemberImage, ItsBundleAnUntestedVersionAndAReindexAreReported) {
    const auto shop = app(R"({"replicas": 0})");
    const auto with = [&](const char* tags) {
        return plan::planApp(shop, running(shop, {{"leader", {.tags = tags}}}));
    };
    const auto tested = with(R"({"major": 18, "bundle": "0.3.0"})");
    EXPECT_EQ(textAt(tested.status, "/database/members/0/bundleVersion"), "0.3.0");
    EXPECT_EQ(platformWarning(tested, "UntestedVersion"), "");
    EXPECT_THAT(platformWarning(with(R"({"major": 19})"), "UntestedVersion"),
                HasSubstr("PostgreSQL 19 is newer than 18"));
    EXPECT_THAT(platformWarning(with(R"({"reindex": "rebuilding the index a"})"), "Reindexing"),
                testing::AllOf(HasSubstr("CPU architecture"), HasSubstr("rebuilding the index a")));
}

TEST(TaskPods, FirstWaitForEveryServerThatHasANetworkPolicy) {
    const auto shop = app(R"({"sharding": {"logicalShards": 2, "clusters": 2}})",
                          R"({"cache": {}, "queue": {"queues": [{"name": "a"}]},
                              "jobs": [{"name": "a", "schedule": "@daily", "command": ["a"]}]})");
    const auto plan = plan::planApp(shop, {.children = {}, .now = {}, .assumeServing = true});
    const Json first = plannedPod(plan, "CronJob", "shop-job-a")["spec"]["initContainers"][0];
    EXPECT_EQ(first["image"], api::kRedisImage);
    EXPECT_THAT(first["command"].get<std::vector<std::string>>(),
                testing::IsSupersetOf({"shop-pg-rw.ns.svc:5432", "shop-pg-s1-rw.ns.svc:5432",
                                       "shop-pooler.ns.svc:5432", "shop-redis-rw.ns.svc:6379",
                                       "shop-queue.ns.svc:5672"}));
}

}  // namespace
}  // namespace database_test
