// The procedures of docs/disaster-recovery.md, and what the status says when the cluster has no place
// for a pod. Velero is imitated: its order, and what it removes from the objects.
#include <gmock/gmock.h>

#include <array>
#include <cstdlib>
#include <iostream>
#include <set>
#include <sstream>
#include <thread>

#include "e2e/support/cluster.h"

namespace cluster_events_test {
namespace {

using namespace e2e;
using base::Json;
using base::textAt;
using testing::HasSubstr;
using Words = std::vector<std::string>;

constexpr const char* kOfShop = "scalableapp.dev/app=shop";
constexpr const char* kLogins =
    "scalableapp.dev/app=shop,scalableapp.dev/tier in (database,pooler,cache,queue,bucket)";
constexpr const char* kRabbitmqctl =
    "HOME=/var/lib/rabbitmq PATH=/usr/lib/rabbitmq/bin:$PATH rabbitmqctl";
constexpr const char* kVelerosOrder =
    "persistentvolumeclaims,serviceaccounts,secrets,configmaps,pods,replicasets,endpoints,services,"
    "controllerrevisions,cronjobs,deployments,networkpolicies,poddisruptionbudgets,rolebindings,"
    "roles,scalableapps,statefulsets";
constexpr std::array kNodes{"kn1", "kn2", "kn3", "kn4", "kn5", "kn6"};

Json asRestored(Json object, const std::string& into) {
    object.erase("status");
    auto& metadata = object["metadata"];
    for (const char* field :
         {"uid", "resourceVersion", "generation", "creationTimestamp", "ownerReferences"}) {
        metadata.erase(field);
    }
    metadata["namespace"] = into;
    const auto kind = textAt(object, "/kind");
    if (kind == "Service" && textAt(object, "/spec/clusterIP") != "None") {
        object["spec"].erase("clusterIP");
        object["spec"].erase("clusterIPs");
    } else if (kind == "Pod") {
        object["spec"].erase("nodeName");
    } else if (kind == "RoleBinding") {
        object["subjects"][0]["namespace"] = into;
    } else if (kind == "PersistentVolumeClaim") {
        metadata["annotations"].erase("pv.kubernetes.io/bind-completed");
        metadata["annotations"].erase("pv.kubernetes.io/bound-by-controller");
    }
    return object;
}

class ClusterEvents : public ClusterTest {
  protected:
    void SetUp() override {
        if (!havePower()) {
            GTEST_SKIP() << "needs the nodes of the local cluster";
        }
        ClusterTest::SetUp();
        where_ = ns();
        netns_ = power({"netns", "kn1"}).out;
        netns_ = netns_.substr(0, netns_.find('\n'));
    }

    void TearDown() override {
        if (!havePower()) {
            return;
        }
        onEveryNode({"uncordon"});
        cluster({"taint", "nodes", "--all", "example.com/reserved-"});
        patchVolumes(R"({"spec":{"persistentVolumeReclaimPolicy":"Delete"}})");
        if (where_ != ns()) {
            if (HasFailure()) {
                std::cout << here({"get", "pods,secrets,events"}).out;
            }
            removeNamespace();
        }
        ClusterTest::TearDown();
    }

    static void onEveryNode(Words command) {
        command.insert(command.end(), kNodes.begin(), kNodes.end());
        cluster(command);
    }

    // In the namespace where the application is now.
    RunResult here(Words args, const std::string& input = "") const {
        args.insert(args.begin(), {"-n", where_});
        return cluster(args, input, 600s);
    }

    std::string valueOf(const std::string& object, const std::string& path) const {
        return here({"get", object, "-o", "jsonpath={" + path + "}"}).out;
    }

    testing::AssertionResult reaches(const std::string& state) const {
        const bool reached =
            here({"wait", "scalableapp/shop", "--for=" + state, "--timeout=420s"}).ok();
        return testing::AssertionResult(reached)
               << valueOf("scalableapp/shop", ".status.conditions");
    }

    testing::AssertionResult advises(const std::string& app, const std::string& words,
                                     std::chrono::seconds bound = 120s) const {
        std::string message;
        auto result = eventually(bound, app + " advises: " + words, [&] {
            message = textAt(condition(app, "Ready"), "/message");
            return message.find(words) != std::string::npos;
        });
        return result << "\n" << message;
    }

    RunResult curl(Words args) const {
        args.insert(args.begin(), {"/usr/bin/env", "nsenter", "--net=" + netns_, "curl", "-fsS",
                                   "--noproxy", "*", "-m", "15"});
        return run(args);
    }

    std::string shopUrl() const { return "http://" + valueOf("service/shop", ".spec.clusterIP"); }

    RunResult order(const std::string& url, const std::string& key) const {
        return curl({"-d", "product=3&quantity=1&name=me&key=" + key, url + "/orders"});
    }

    std::string sql(const std::string& query) const {
        return here({"exec", valueOf("scalableapp/shop", ".status.database.primary"), "-c",
                     "postgres", "--", "psql", "-d", "app", "-Atc", query})
            .out;
    }

    std::string redis(const std::string& command) const {
        return here({"exec", "shop-sessions-0", "-c", "redis", "--", "sh", "-c",
                     "redis-cli -h shop-sessions-rw " + command})
            .out;
    }

    RunResult inBroker(const std::string& command) const {
        return here({"exec", "shop-rabbitmq-0", "--", "sh", "-c", command});
    }

    RunResult file(Words options = {}) const {
        const auto secret = valueOf("scalableapp/shop", ".status.bucket.secretName");
        const auto value = [&](const std::string& key) {
            return here({"get", "secret", secret, "-o",
                         "go-template={{index .data \"" + key + "\" | base64decode}}"})
                .out;
        };
        options.insert(options.end(),
                       {"--aws-sigv4", "aws:amz:" + value("region") + ":s3", "-u",
                        "application:" + value("secret-access-key"), "-H",
                        "x-amz-content-sha256: UNSIGNED-PAYLOAD",
                        "http://" + valueOf("service/shop-bucket", ".spec.clusterIP") + ":" +
                            valueOf("service/shop-bucket", ".spec.ports[0].port") + "/" +
                            value("name") + "/kept.txt"});
        return curl(options);
    }

    // No worker runs, so each order stays in the queue. The new one shows that the logins work.
    void expectDataAndOrder(const std::string& after) {
        SCOPED_TRACE(after);
        ASSERT_TRUE(reaches("condition=Ready"));
        const auto key = "order-number-" + std::to_string(++orders_);
        EXPECT_TRUE(eventually(90s, "an order", [&] { return order(shopUrl(), key).ok(); }));
        EXPECT_EQ(sql("select count(*) from orders"), std::to_string(orders_) + "\n");
        EXPECT_EQ(redis("incr kept"), std::to_string(orders_) + "\n");
        EXPECT_EQ(file().out, "uploaded");
        EXPECT_TRUE(eventually(90s, "a message for each order", [&] {
            const auto queues =
                "\n" + inBroker(kRabbitmqctl + std::string(" list_queues name messages")).out;
            const std::string row = "\norders\t";
            const auto at = queues.find(row);
            return at != std::string::npos &&
                   std::atoi(queues.c_str() + at + row.size()) >= orders_;
        }));
        std::cout << "checked after " << after << std::endl;
    }

    void switchOff() const {
        ASSERT_TRUE(plugin({"pause", "shop"}).ok());
        ASSERT_TRUE(reaches("condition=Paused"));
        ASSERT_TRUE(
            here({"scale", "deployments,statefulsets", "-l", kOfShop, "--replicas=0"}).ok());
        ASSERT_TRUE(eventually(240s, "no pod is left", [&] {
            return list("pods", std::string(kOfShop) + ",!job-name").empty();
        }));
    }

    void changeBrokersPassword() const {
        const auto brokers = valueOf("scalableapp/shop", ".spec.queue.replicas");
        ASSERT_TRUE(here({"wait", "statefulset/shop-rabbitmq", "--timeout=300s",
                          "--for=jsonpath={.status.readyReplicas}=" + brokers})
                        .ok());
        RunResult changed;
        ASSERT_TRUE(eventually(240s, "the broker takes the password", [&] {
            changed = inBroker(std::string("cut -d: -f2 /etc/rabbitmq/login | ") + kRabbitmqctl +
                               " change_password operator");
            return changed.ok();
        })) << changed.err;
    }

    void restore(const std::string& into, bool withKey) {
        const auto saved = base::parseJson(
            here({"get", kVelerosOrder, "-o", "json", "--show-managed-fields"}).out);
        ASSERT_TRUE(saved.ok());
        Json items = Json::array();
        for (const auto& object : base::arrayAt(*saved, "/items")) {
            const auto name = textAt(object, "/metadata/name");
            if (textAt(object, "/kind") == "PersistentVolumeClaim") {
                volumes_.insert(textAt(object, "/spec/volumeName"));
            }
            // Without the salt, the operator derives other passwords, as it does from another key.
            if (name.find("shop") != std::string::npos &&
                (withKey || name != "shop-password-salt") &&
                base::at(object, "/metadata/labels/job-name") == nullptr &&
                base::at(object, "/metadata/deletionTimestamp") == nullptr) {
                items.push_back(asRestored(object, into));
            }
        }
        patchVolumes(R"({"spec":{"persistentVolumeReclaimPolicy":"Retain"}})");
        ASSERT_TRUE(removeNamespace());
        patchVolumes(R"({"spec":{"claimRef":{"uid":null,"resourceVersion":null,"namespace":")" +
                     into + "\"}}}");
        where_ = into;
        ASSERT_TRUE(cluster({"create", "namespace", into}).ok());
        ASSERT_TRUE(eventually(60s, "the default account", [&] {
            return here({"get", "serviceaccount/default"}).ok();
        }));
        const auto created =
            here({"create", "--validate=false", "-f", "-"},
                 base::dumpJson({{"apiVersion", "v1"}, {"kind", "List"}, {"items", items}}));
        // Since Kubernetes 1.34, a pod with matchLabelKeys cannot be created again as it was stored.
        std::istringstream errors(created.err);
        for (std::string line; std::getline(errors, line);) {
            ASSERT_THAT(line, testing::AnyOf(testing::StartsWith("Warning"),
                                             HasSubstr("exists in both matchLabelKeys")));
        }
    }

  private:
    void patchVolumes(const std::string& patch) const {
        for (const auto& volume : volumes_) {
            EXPECT_TRUE(cluster({"patch", "pv", volume, "--type=merge", "-p", patch}).ok());
        }
    }

    // The pods go first, or Kubernetes would wait for their whole grace period.
    bool removeNamespace() const {
        here({"delete", "scalableapps,statefulsets,deployments,replicasets", "--all",
              "--wait=false"});
        here({"delete", "pods", "--all", "--grace-period=1"});
        return here({"delete", "namespace", where_}).ok();
    }

    std::string where_;
    std::string netns_;
    std::set<std::string> volumes_;
    int orders_ = 0;
};

TEST_F(ClusterEvents, TheDataSurvivesANightALostKeyAndAnotherNamespace) {
    apply(appYaml("shop", "replicas: 1") + R"(
  loadBalancer: {algorithm: RoundRobin}
  migration: {command: [/usr/bin/shop, --help]}
  database: {replicas: 1, pooler: {mode: Transaction, replicas: 1}, backup: {}}
  cache: {purpose: Session, memoryMiB: 64}
  queue: {replicas: 1, queues: [{name: orders}]}
  bucket: {}
)");
    ASSERT_TRUE(reaches("condition=Ready"));
    EXPECT_EQ(
        file({"-X", "PUT", "-H", "Content-Type: text/plain", "--data-binary", "uploaded"}).err, "");
    ASSERT_NO_FATAL_FAILURE(expectDataAndOrder("the start"));

    ASSERT_NO_FATAL_FAILURE(restore(ns(), false));
    ASSERT_TRUE(
        reaches(R"(jsonpath={.status.conditions[?(@.type=="QueueReady")].reason}=LoginRefused)"));
    EXPECT_TRUE(eventually(240s, "Redis serves at its new addresses",
                           [&] { return redis("get kept") == "1\n"; }));
    ASSERT_NO_FATAL_FAILURE(switchOff());
    ASSERT_TRUE(here({"delete", "secrets", "-l", kLogins}).ok());
    ASSERT_TRUE(plugin({"resume", "shop"}).ok());
    ASSERT_TRUE(isSeen());
    ASSERT_NO_FATAL_FAILURE(changeBrokersPassword());
    ASSERT_NO_FATAL_FAILURE(expectDataAndOrder("a restore without the key, and a night"));

    ASSERT_NO_FATAL_FAILURE(restore(ns() + "-drill", true));
    ASSERT_TRUE(reaches("jsonpath={.status.rootCause.reason}=RestoredFromOtherNamespace"));
    EXPECT_THAT(valueOf("scalableapp/shop", ".status.rootCause.message"),
                HasSubstr(std::string("delete secrets -l '") + kLogins + "'"));
    ASSERT_TRUE(eventually(240s, "no pod or Job is left", [&] {
        std::this_thread::sleep_for(2s);
        return here({"get", "pods,jobs", "-o", "name"}).out.empty();
    }));
    ASSERT_TRUE(here({"delete", "secrets", "-l", kLogins}).ok());
    ASSERT_TRUE(
        reaches(R"(jsonpath={.status.conditions[?(@.type=="QueueReady")].reason}=LoginRefused)"));
    ASSERT_NO_FATAL_FAILURE(changeBrokersPassword());
    expectDataAndOrder("a restore under another name");
}

TEST_F(ClusterEvents, DrainingEveryNodeFailsNoOrderThatIsRepeatedOnceAfterATimeout) {
    apply(appYaml("shop", "replicas: 2") + R"(
  loadBalancer: {algorithm: LeastConnections}
  cdn: {replicasPerZone: 2, paths: [{match: "/static/*", ttlSeconds: 60}]}
  database: {pooler: {mode: Transaction}, storage: &zonal {sizeGiB: 1, storageClassName: zone-disk}}
  cache: {purpose: Session, memoryMiB: 64, storage: *zonal}
  queue: {queues: [{name: orders}], storage: *zonal}
  bucket: {storage: *zonal}
  workers: [{name: orders, queue: orders, args: [worker], replicas: 1}]
)");
    ASSERT_TRUE(reaches("condition=Ready"));
    const auto url = shopUrl();
    ASSERT_TRUE(eventually(60s, "the first order", [&] { return order(url, "first-order").ok(); }));
    EXPECT_EQ(redis("set kept 42"), "OK\n");
    int sent = 1;
    int repeated = 0;
    Words failures;
    {
        const std::jthread customer([&](const std::stop_token& stop) {
            while (!stop.stop_requested()) {
                const auto key = "order-number-" + std::to_string(++sent);
                const auto began = std::chrono::steady_clock::now();
                auto result = order(url, key);
                // The shop waits 5 s for its database, and then asks to order again. On saturated
                // CPUs a switchover can take longer. Any quicker failure is an error.
                if (!result.ok() && std::chrono::steady_clock::now() - began >= 5s) {
                    ++repeated;
                    result = order(url, key);
                }
                if (!result.ok()) {
                    failures.push_back(key + ": " + result.err);
                }
                std::this_thread::sleep_for(250ms);
            }
        });
        for (const char* node : kNodes) {
            const auto drained = here(
                {"drain", node, "--ignore-daemonsets", "--delete-emptydir-data", "--timeout=300s"});
            ASSERT_TRUE(drained.ok()) << drained.err;
            ASSERT_TRUE(cluster({"uncordon", node}).ok());
        }
        ASSERT_TRUE(reaches("condition=Ready"));
    }
    std::cout << sent << " orders, " << repeated << " repeated after 5 s, " << failures.size()
              << " failed\n";
    EXPECT_THAT(failures, testing::IsEmpty());
    EXPECT_EQ(sql("select count(*) from orders"), std::to_string(sent) + "\n");
    EXPECT_EQ(redis("get kept"), "42\n");
}

// FirstHour, RootCause and ServerCauses have the causes that a manifest alone produces.
TEST_F(ClusterEvents, TheAdviceForNodesAndVolumesWorks) {
    onEveryNode({"cordon"});
    apply(appYaml("shop", "replicas: 1"));
    EXPECT_TRUE(advises("shop", "kubectl uncordon"));
    ASSERT_TRUE(cluster({"taint", "nodes", "--all", "example.com/reserved=yes:NoSchedule"}).ok());
    onEveryNode({"uncordon"});
    kubectl({"delete", "pods", "--all"});
    EXPECT_TRUE(advises("shop", "`web.overrides.tolerations`"));
    becomes(
        R"({"spec":{"web":{"overrides":{"tolerations":[{"key":"example.com/reserved","operator":"Exists"}]}}}})");
    ASSERT_TRUE(cluster({"taint", "nodes", "--all", "example.com/reserved-"}).ok());

    change(
        R"({"spec":{"web":{"env":[{"name":"A","valueFrom":{"secretKeyRef":{"name":"keys","key":"a"}}}],
                              "resources":{"requests":{"memory":"900Gi"},"limits":{"memory":"900Gi"}}}}})");
    EXPECT_TRUE(advises("shop", "request less memory in `web.resources`"));
    ASSERT_TRUE(kubectl({"create", "secret", "generic", "keys", "--from-literal=b=1"}).ok());
    change(R"({"spec":{"web":{"resources":null}}})");
    EXPECT_TRUE(advises("shop", "add that key"));
    ASSERT_TRUE(kubectl({"patch", "secret", "keys", "-p", R"({"stringData":{"a":"1"}})"}).ok());

    becomes(R"({"spec":{"cache":{"purpose":"Session","highlyAvailable":false,"memoryMiB":64}}})");
    EXPECT_TRUE(eventually(60s, "a key", [&] { return redis("set kept 42") == "OK\n"; }));
    const auto node = field("pod", "shop-sessions-0", "/spec/nodeName");
    ASSERT_TRUE(cluster({"cordon", node}).ok());
    ASSERT_TRUE(kubectl({"delete", "statefulset", "shop-sessions"}).ok());
    EXPECT_TRUE(advises("shop", "where its volume is: uncordon"));
    ASSERT_TRUE(cluster({"uncordon", node}).ok());
    ASSERT_TRUE(reaches("condition=Ready"));

    const auto uid = field("pod", "shop-sessions-0", "/metadata/uid");
    ASSERT_TRUE(power({"node", "off", node}).ok());
    ASSERT_TRUE(power({"node", "on", node}).ok());
    EXPECT_TRUE(eventually(240s, "Redis is back after the reboot", [&] {
        EXPECT_NE(textAt(condition("shop", "Ready"), "/reason"), "CrashLoopBackOff");
        const bool restarted =
            field("pod", "shop-sessions-0", "/status/containerStatuses/0/restartCount") != "0" ||
            field("pod", "shop-sessions-0", "/metadata/uid") != uid;
        return restarted && conditionIs("shop", "Ready", "True") && redis("get kept") == "42\n";
    }));
}

// The kubelet measures a volume every one to two minutes.
TEST_F(ClusterEvents, TheAdviceForEvictedPodsWorks) {
    apply(
        appYaml("shop", std::string("replicas: 1, drainSeconds: 0, "
                                    "volumes: [{name: scratch, emptyDir: {sizeLimit: 1Mi}}], "
                                    "initContainers: [{name: fill, image: '") +
                            std::getenv("POSTGRES_IMAGE") +
                            "', command: [sh, -c, 'head -c 9M /dev/zero >/scratch/x; sleep 140'], "
                            "volumeMounts: [{name: scratch, mountPath: /scratch}]}]") +
        "  runAsUser: 999\n");
    EXPECT_TRUE(advises("shop", "raise that volume's `sizeLimit`", 200s));
    change(R"({"spec":{"web":{"volumes":[{"name":"scratch","emptyDir":{"sizeLimit":"64Mi"}}],
                              "resources":{"limits":{"ephemeral-storage":"1Mi"}}}}})");
    EXPECT_TRUE(advises("shop", "raise the limit of `ephemeral-storage` in `web.resources`", 200s));
    becomes(R"({"spec":{"web":{"resources":{"limits":{"ephemeral-storage":"64Mi"}}}}})");
}

// The test answers in place of a CSI driver, so the volume is never mounted.
TEST_F(ClusterEvents, AVolumeThatCannotBeAttachedIsReported) {
    apply("{apiVersion: v1, kind: PersistentVolume, metadata: {name: " + ns() + R"(}, spec: {
        capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], storageClassName: attached,
        csi: {driver: example.com, volumeHandle: )" +
          ns() + "}}}");
    apply(R"({apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: files}, spec: {
        accessModes: [ReadWriteOnce], storageClassName: attached, resources: {requests: {storage: 1Gi}},
        volumeName: )" +
          ns() + "}}");
    apply(appYaml("shop",
                  "replicas: 1, volumes: [{name: files, mountPath: /files, "
                  "persistentVolumeClaim: {claimName: files}}]"));
    std::string attachment;
    ASSERT_TRUE(eventually(60s, "Kubernetes asks the driver", [&] {
        attachment = cluster({"get", "volumeattachments", "-o",
                              "jsonpath={.items[?(@.spec.source.persistentVolumeName=='" + ns() +
                                  "')].metadata.name}"})
                         .out;
        return !attachment.empty();
    }));
    const auto answer = [&](const std::string& status) {
        return cluster({"patch", "volumeattachment", attachment, "--subresource=status",
                        "--type=merge", "-p", R"({"status":)" + status + "}"})
            .ok();
    };
    EXPECT_TRUE(answer(R"({"attachError":{"message":"the disk is busy"}})"));
    EXPECT_TRUE(advises("shop", "the disk is busy"));
    EXPECT_TRUE(answer(R"({"attached":true,"attachError":null})"));
    // Until its next retry has seen that, Kubernetes would attach the volume to a second node too.
    EXPECT_TRUE(eventually(120s, "a node has the volume", [&] {
        return cluster({"get", "nodes", "-o", "jsonpath={.items[*].status.volumesAttached}"})
                   .out.find(ns()) != std::string::npos;
    }));
    change(R"({"spec":{"web":{"replicas":2}}})");
    EXPECT_TRUE(advises("shop", "delete the pod that has the volume on another node"));
    cluster({"delete", "pv", ns(), "--wait=false"});
    cluster({"delete", "volumeattachment", attachment, "--wait=false"});
}

}  // namespace
}  // namespace cluster_events_test
