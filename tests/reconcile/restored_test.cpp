// What happens to a whole namespace: it is restored as Velero does it, or its workloads are scaled.
#include "plan/restored.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "plan/common/annotations.h"
#include "plan/diff.h"
#include "plan/release/candidate.h"
#include "reconcile/resources.h"
#include "reconcile/world.h"

namespace restored_test {
namespace {

using base::Json;
using base::textAt;
using testing::HasSubstr;
using testing::Not;

constexpr const char* kServers = R"({"database": {"pooler": {}}, "cache": {"purpose": "Session"},
    "queue": {"queues": [{"name": "orders"}]}, "bucket": {},
    "workers": [{"name": "w", "queue": "orders", "replicas": 1}],
    "jobs": [{"name": "j", "schedule": "@daily", "command": ["j"]}]})";
constexpr const char* kDatabaseOnly = R"({"database": {}})";
constexpr const char* kScalePolicy = "/spec/persistentVolumeClaimRetentionPolicy/whenScaled";

class Restored : public testing::Test {
  protected:
    void edit(const std::string& kind, const std::string& name, const std::string& pointer,
              const Json& value) {
        world.server->edit(test::typeOf(kind), {ns, name},
                           [&](Json& object) { object[Json::json_pointer(pointer)] = value; });
    }

    std::vector<Json> all(const std::string& kind) const {
        return world.server->all(test::typeOf(kind));
    }

    Json get(const std::string& kind, const std::string& name) const {
        return world.server->find(test::typeOf(kind), {ns, name}).value_or(Json());
    }

    std::string rootCause() const {
        const auto app = get("ScalableApp", "shop");
        return textAt(app, "/status/rootCause/reason") + ": " +
               textAt(app, "/status/rootCause/message");
    }

    bool isOwned(const Json& object) const {
        return textAt(object, "/metadata/ownerReferences/0/uid") ==
               textAt(get("ScalableApp", "shop"), "/metadata/uid");
    }

    // With what Kubernetes adds: addresses, and controllers that have seen their workloads.
    void settle() {
        for (int pass = 0; pass < 12; ++pass) {
            for (const auto& service : all("Service")) {
                if (textAt(service, "/spec/clusterIP").empty()) {
                    edit("Service", textAt(service, "/metadata/name"), "/spec/clusterIP",
                         network + std::to_string(++addresses));
                }
            }
            for (const char* kind : {"Deployment", "StatefulSet"}) {
                for (const auto& one : all(kind)) {
                    edit(kind, textAt(one, "/metadata/name"), "/status/observedGeneration",
                         one["metadata"]["generation"]);
                }
            }
            const auto before = world.server->version();
            world.sync();
            world.reconciler.reconcile({ns, "shop"},
                                       {.stop = {}, .wrote = [](const auto&, const auto&) {}});
            if (world.server->version() == before) {
                return;
            }
        }
        ADD_FAILURE() << "still writing";
    }

    void create(const std::string& spec) {
        auto app = test::app();
        app["spec"].merge_patch(Json::parse(spec));
        world.put(app);
        settle();
    }

    void loseNamespace() {
        auto types = reconcile::childTypes();
        types.push_back(reconcile::scalableApps());
        for (const auto& type : types) {
            for (auto object : world.server->all(type)) {
                world.server->drop(type, {ns, textAt(object, "/metadata/name")});
                object.erase("status");
                for (const char* field : {"uid", "resourceVersion", "ownerReferences"}) {
                    object["metadata"].erase(field);
                }
                if (textAt(object, "/spec/clusterIP").starts_with(network)) {
                    object["spec"].erase("clusterIP");
                }
                backup.push_back(std::move(object));
            }
        }
        network = "10.2.0.";
    }

    void putBack(bool statefulSets) {
        for (auto object : backup) {
            if ((object["kind"] == "StatefulSet") == statefulSets) {
                object["metadata"]["namespace"] = ns;
                world.put(object);
            }
        }
        settle();
    }

    void restore(const std::string& into = "ns") {
        loseNamespace();
        ns = into;
        if (into != "ns") {
            world.server->put(reconcile::kSecrets,
                              {{"metadata", {{"name", "shop-database"}, {"namespace", ns}}}});
        }
        putBack(false);
        EXPECT_TRUE(all("StatefulSet").empty()) << "Velero would skip them";
        putBack(true);
    }

    void addMember(const std::string& setName) {
        const auto set = get("StatefulSet", setName);
        Json pod = set["spec"]["template"];
        pod["kind"] = "Pod";
        pod["metadata"].update({{"name", setName + "-0"}, {"namespace", ns}});
        pod["metadata"]["ownerReferences"][0] = {{"apiVersion", "apps/v1"},
                                                 {"kind", "StatefulSet"},
                                                 {"name", setName},
                                                 {"controller", true},
                                                 {"uid", set["metadata"]["uid"]}};
        pod["spec"]["volumes"].push_back({{"name", "users-own"}, {"emptyDir", Json::object()}});
        world.put(pod);
    }

    static Json forged(const std::string& kind, const std::string& name) {
        return {{"kind", kind},
                {"metadata",
                 {{"name", name},
                  {"namespace", "ns"},
                  {"labels", {{"scalableapp.dev/app", "shop"}}},
                  {"annotations", {{plan::kHashAnnotation, "0"}}}}}};
    }

    test::FakeClock serverClock;
    test::World world{
        std::make_shared<test::ApiServer>(test::ServerOptions{.clock = &serverClock})};
    std::vector<Json> backup;
    std::string ns = "ns";
    std::string network = "10.1.0.";
    int addresses = 0;
};

TEST_F(Restored, EveryObjectIsAdoptedAndRedisGetsItsNewAddresses) {
    create(kServers);
    restore();
    EXPECT_THAT(rootCause(), Not(HasSubstr("Conflict")));
    EXPECT_EQ(world.children().size(), backup.size() - 1);
    for (const auto& child : world.children()) {
        EXPECT_TRUE(isOwned(child)) << child["kind"] << child["metadata"]["name"];
    }
    const auto redis = base::dumpJson(get("StatefulSet", "shop-sessions"));
    EXPECT_TRUE(redis.find("10.1.0.") == std::string::npos &&
                redis.find("10.2.0.") != std::string::npos);
}

TEST_F(Restored, AStatefulSetThatNeverComesIsCreated) {
    create(kDatabaseOnly);
    loseNamespace();
    putBack(false);
    world.clock.advance(std::chrono::seconds(31));
    settle();
    EXPECT_TRUE(isOwned(get("StatefulSet", "shop-pg")));
}

TEST_F(Restored, AnObjectThatIsNotCachedYetIsNoConflict) {
    world.put(test::app());
    world.sync();
    world.put(forged("Deployment", "shop-web"));
    world.reconcile();
    EXPECT_TRUE(isOwned(get("Deployment", "shop-web")));
    EXPECT_THAT(rootCause(), Not(HasSubstr("Conflict")));
}

TEST_F(Restored, AnIngressIsAdoptedUnlessItsOwnerTookItBack) {
    create(R"({"loadBalancer": {"exposure": "Ingress", "host": "shop.example.com"}})");
    restore();
    ASSERT_TRUE(isOwned(get("Ingress", "shop")));
    edit("Ingress", "shop", "/metadata/ownerReferences", Json::array());
    settle();
    EXPECT_FALSE(isOwned(get("Ingress", "shop")));
}

TEST_F(Restored, AnAbortedReleaseStaysAbortedAlsoAfterAPause) {
    create(R"({"web": {"canary": {}}})");
    edit("ScalableApp", "shop", "/spec/web/image", "shop:2");
    const auto release =
        plan::canaryReleaseId(api::parseScalableApp(get("ScalableApp", "shop")).value());
    edit("ScalableApp", "shop", "/status/canary",
         {{"step", "Withdrawn"}, {"reason", "Aborted"}, {"release", release}});
    settle();
    edit("ScalableApp", "shop", "/spec/management", "Observe");
    restore();
    edit("ScalableApp", "shop", "/spec/management", "Manage");
    settle();
    EXPECT_EQ(textAt(get("ScalableApp", "shop"), "/status/canary/reason"), "Aborted");
    EXPECT_EQ(base::intAt(get("Deployment", "shop-canary"), "/spec/replicas"), 0);
    EXPECT_EQ(textAt(get("Deployment", "shop-web"), "/spec/template/spec/containers/0/image"),
              "shop:1");
}

// The agent starts a cancelled import again when the id changes.
TEST_F(Restored, AnImportKeepsItsId) {
    create(R"({"database": {"import": {"secretName": "rds"}}})");
    const auto id = textAt(get("StatefulSet", "shop-pg"), "/metadata/uid");
    restore();
    EXPECT_NE(textAt(get("StatefulSet", "shop-pg"), "/metadata/uid"), id);
    EXPECT_EQ(plan::annotationOf(get("Service", "shop-pg"), "scalableapp.dev/import-id"), id);
}

TEST_F(Restored, AForgedLabelGivesNoRight) {
    auto role = forged("Role", "shop-pg");
    role["rules"][0] = {{"resources", {"secrets"}}, {"verbs", {"get"}}};
    auto binding = forged("RoleBinding", "shop-pg");
    binding["subjects"][0] = {{"kind", "User"}, {"name", "stranger"}};
    world.put(role);
    world.put(binding);
    world.put(test::app());
    edit("ScalableApp", "shop", "/spec/database", Json::object());
    world.pass();
    world.server->failNext(1, "PATCH", "/roles/shop-pg", 403);
    world.pass();
    EXPECT_TRUE(all("StatefulSet").empty()) << "its Role is still the forged one";
    settle();
    EXPECT_THAT(base::dumpJson(get("Role", "shop-pg")), Not(HasSubstr("secrets")));
    EXPECT_THAT(base::dumpJson(get("RoleBinding", "shop-pg")), Not(HasSubstr("stranger")));
    EXPECT_EQ(all("StatefulSet").size(), 1U);
}

TEST_F(Restored, AForgedLabelGivesNoObject) {
    auto owned = forged("Role", "shop-pg");
    owned["metadata"]["ownerReferences"][0] = {
        {"apiVersion", "v1"}, {"kind", "ConfigMap"}, {"name", "theirs"}, {"uid", "theirs"}};
    auto unmarked = forged("ServiceAccount", "shop-pg");
    unmarked["metadata"].erase("annotations");
    const std::vector<Json> others{world.put(owned), world.put(unmarked),
                                   world.put(forged("Role", "shop-debug")),
                                   world.put(forged("NetworkPolicy", "deny-all"))};
    world.put(forged("PersistentVolumeClaim", "data-shop-pg-0"));
    create(kDatabaseOnly);
    for (const auto& one : others) {
        EXPECT_EQ(get(textAt(one, "/kind"), textAt(one, "/metadata/name")), one);
    }
    EXPECT_THAT(rootCause(), HasSubstr("ObjectConflict"));
    EXPECT_THAT(rootCause(), Not(HasSubstr("rename this")));
    EXPECT_TRUE(all("RoleBinding").empty());
}

TEST_F(Restored, InAnotherNamespaceNothingRunsUntilTheSecretsAreReplaced) {
    create(kServers);
    restore("drill");
    EXPECT_THAT(rootCause(),
                HasSubstr("RestoredFromOtherNamespace: restored from the namespace \"ns\""));
    EXPECT_THAT(rootCause(),
                HasSubstr("kubectl -n drill delete secrets -l 'scalableapp.dev/app=shop,"));
    EXPECT_TRUE(all("CronJob").empty());
    const auto expectRunning = [&](bool running) {
        for (const char* kind : {"Deployment", "StatefulSet"}) {
            for (const auto& one : all(kind)) {
                EXPECT_EQ(one["spec"]["replicas"] != 0, running) << one["metadata"]["name"];
                EXPECT_EQ(plan::annotationOf(one, "scalableapp.dev/restart-pending"), "");
            }
        }
    };
    expectRunning(false);
    addMember("shop-pg");
    world.server->drop(reconcile::kSecrets, {ns, "shop-database"});
    settle();
    EXPECT_THAT(rootCause(), HasSubstr("waiting for the restored pods to stop"));
    world.server->drop(test::typeOf("Pod"), {ns, "shop-pg-0"});
    settle();
    EXPECT_THAT(rootCause(), Not(HasSubstr("restored")));
    expectRunning(true);
    EXPECT_EQ(all("CronJob").size(), 1U);
}

TEST_F(Restored, InAnotherNamespaceNoMigrationReachesAnExternalDatabase) {
    create(R"({"database": {"external": {"secretName": "rds"}}})");
    edit("ScalableApp", "shop", "/spec/migration/command", Json::array({"migrate"}));
    settle();
    ASSERT_EQ(all("Job").size(), 1U);
    restore("drill");
    EXPECT_TRUE(all("Job").empty());
    EXPECT_THAT(rootCause(),
                HasSubstr("annotate --overwrite scalableapp shop scalableapp.dev/namespace=drill"));
    edit("ScalableApp", "shop", "/metadata/annotations/scalableapp.dev~1namespace", "drill");
    settle();
    EXPECT_EQ(all("Job").size(), 1U);
}

TEST_F(Restored, ABackupOfAnEarlierOperatorShowsItsNamespaceToo) {
    create(kDatabaseOnly);
    edit("ControllerRevision", "shop-release", "/metadata/annotations/scalableapp.dev~1namespace",
         "");
    restore("drill");
    EXPECT_THAT(rootCause(), HasSubstr("restored from the namespace \"ns\""));
}

using ScaledFromOutside = Restored;

TEST_F(ScaledFromOutside, NoSetDeletesItsVolumesAlsoIfItIsOldAndPaused) {
    create(kServers);
    edit("StatefulSet", "shop-sessions", kScalePolicy, "Delete");
    edit("ScalableApp", "shop", "/spec/management", "Observe");
    settle();
    ASSERT_EQ(all("StatefulSet").size(), 4U);
    for (const auto& set : all("StatefulSet")) {
        EXPECT_EQ(set["spec"]["persistentVolumeClaimRetentionPolicy"]["whenDeleted"], "Retain");
        EXPECT_EQ(textAt(set, kScalePolicy), "Retain");
    }
}

using NodeAutoscaler = Restored;

TEST_F(NodeAutoscaler, MayEvictMembersThatHavePeers) {
    create(R"({"database": {}, "cache": {}, "queue": {"replicas": 1, "queues": [{"name": "q"}]}})");
    for (const char* set : {"shop-pg", "shop-redis", "shop-rabbitmq"}) {
        addMember(set);
    }
    const auto evictable = [&](const char* pod) {
        return plan::annotationOf(get("Pod", pod),
                                  "cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes");
    };
    settle();
    EXPECT_EQ(evictable("shop-pg-0"), "patroni,tmp");
    EXPECT_EQ(evictable("shop-redis-0"), "data");
    EXPECT_EQ(evictable("shop-rabbitmq-0"), "");
    edit("ScalableApp", "shop", "/spec/queue/replicas", 3);
    edit("ScalableApp", "shop", "/spec/database/replicas", 0);
    edit("StatefulSet", "shop-pg", "/spec/replicas", 1);
    settle();
    EXPECT_EQ(evictable("shop-rabbitmq-0"), "tmp");
    EXPECT_EQ(evictable("shop-pg-0"), "");
}

}  // namespace
}  // namespace restored_test
