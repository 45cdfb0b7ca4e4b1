// A Secret that is generated again never has a password that `rotate` has replaced.
#include "reconcile/password_rotations.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <set>
#include <string>

#include "plan/rotated_logins.h"
#include "reconcile/resources.h"
#include "reconcile/world.h"

namespace password_rotations_test {
namespace {

using base::Json;

const kube::ResourceType kRecords{"", "v1", "configmaps", "ConfigMap", true};

class RotatedPasswords : public testing::Test {
  protected:
    RotatedPasswords() {
        auto app = test::app();
        app["spec"].merge_patch(base::parseJson(R"({"database": {"replicas": 0, "pooler": {}},
            "cache": {"purpose": "CacheAndSession"}, "queue": {"queues": [{"name": "jobs"}]}})")
                                    .value());
        world_.put(app);
        app_ = api::parseScalableApp(app, api::UnknownFields::Ignore).value();
        reconcileTwice();
    }

    void reconcileTwice() {
        for (int pass = 0; pass < 2; ++pass) {
            world_.sync();
            reconciler_.wake({"ns", "shop"});
            reconciler_.reconcile({"ns", "shop"},
                                  {.stop = {}, .wrote = [](const auto&, const auto&) {}});
        }
    }

    // Deletes the Secret, lets a pod of `set` wait for it, and returns what it is generated with.
    Json generatedAgain(const std::string& secret, const std::string& set = "shop-pg",
                        const Json& annotations = Json::object()) {
        world_.server->drop(reconcile::kSecrets, {"ns", secret});
        const auto owner = world_.find("StatefulSet", set).value();
        Json pod = owner.at("spec").at("template");
        const Json waiting{{"message", "secret \"" + secret + "\" not found"}};
        pod.merge_patch(
            {{"apiVersion", "v1"},
             {"kind", "Pod"},
             {"metadata",
              {{"name", set + "-0"}, {"namespace", "ns"}, {"annotations", annotations}}}});
        pod["status"]["containerStatuses"][0]["state"]["waiting"] = waiting;
        pod["metadata"]["ownerReferences"].push_back({{"apiVersion", "apps/v1"},
                                                      {"kind", "StatefulSet"},
                                                      {"name", set},
                                                      {"controller", true},
                                                      {"uid", owner.at("metadata").at("uid")}});
        world_.put(pod);
        reconcileTwice();
        return contentOf(secret);
    }

    Json contentOf(const std::string& secret) const {
        return world_.server->find(reconcile::kSecrets, {"ns", secret}).value().at("stringData");
    }

    test::World world_;
    api::ScalableApp app_;
    runtime::Metrics metrics_;
    reconcile::Passwords passwords_{
        [](const std::stop_token&) { return kube::ApiResult<std::string>(std::string("key")); },
        {},
        reconcile::rotationsInConfigMaps(world_.client)};
    reconcile::Reconciler reconciler_{world_.client, world_.observer, [](const runtime::Event&) {},
                                      metrics_,      world_.clock,    {},
                                      &passwords_};
};

TEST_F(RotatedPasswords, ComeBackOnlyInATierThatWasNeverRotated) {
    const std::map<std::string, std::vector<std::string>> secretsByTier{
        {"cache", {"shop-cache", "shop-sessions"}},
        {"database", {"shop-database", "shop-pooler"}},
        {"queue", {"shop-queue"}}};
    for (const auto& [tier, secrets] : secretsByTier) {
        std::set<std::string> passwords;
        for (const auto& secret : secrets) {
            const Json first = contentOf(secret);
            EXPECT_EQ(generatedAgain(secret), first) << secret;
            passwords.insert(base::textAt(first, "/password"));
        }
        ASSERT_TRUE(reconcile::recordRotation(world_.client, app_, tier, {}).ok());
        for (const auto& secret : secrets) {
            for (int loss = 0; loss < 2; ++loss) {
                const Json again = generatedAgain(secret);
                const auto password = base::textAt(again, "/password");
                EXPECT_TRUE(passwords.insert(password).second) << secret;
                EXPECT_THAT(base::textAt(again, "/uri"), testing::HasSubstr(":" + password + "@"));
            }
        }
    }
    for (const char* ofServers : {"shop-pg", "shop-rabbitmq"}) {
        const Json first = contentOf(ofServers);
        EXPECT_EQ(generatedAgain(ofServers), first) << ofServers;
    }
}

TEST_F(RotatedPasswords, ThePodsShowARotationOfThePreviousRelease) {
    const Json first = contentOf("shop-queue");
    EXPECT_NE(
        generatedAgain("shop-queue", "shop-rabbitmq", {{plan::kSecretChangedAnnotation, "1"}}),
        first);
    world_.server->drop({"", "v1", "pods", "Pod", true}, {"ns", "shop-rabbitmq-0"});
    EXPECT_NE(generatedAgain("shop-queue"), first) << "the record outlasts the pod";
    EXPECT_FALSE(world_.server->find(kRecords, {"ns", "shop-database-rotated"}));
}

TEST_F(RotatedPasswords, SoDoesThePrimary) {
    plan::Observed seen{.children = {}, .now = {}};
    generatedAgain("shop-pg");
    auto& pod = seen.children.emplace_back(world_.find("Pod", "shop-pg-0").value());
    pod["status"] = {{"phase", "Running"}, {"podIP", "10.0.0.1"}};
    EXPECT_THAT(plan::visiblyRotatedTiers(app_, seen), testing::IsEmpty());
    seen.answers["database/shop-pg-0/cluster"] = {200, R"({"members": [
        {"name": "shop-pg-0", "role": "leader", "state": "running", "tags": {"rotated": true}}]})"};
    EXPECT_THAT(plan::visiblyRotatedTiers(app_, seen), testing::ElementsAre("database"));
}

TEST_F(RotatedPasswords, ARecordThatCannotBeReadGivesNoPassword) {
    world_.server->failNext(1, "GET", "/configmaps/shop-queue-rotated", 403);
    EXPECT_FALSE(passwords_.fill("${password:queue}", {"ns", "shop"}, {}).ok());
}

}  // namespace
}  // namespace password_rotations_test
