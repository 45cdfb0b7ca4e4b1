// When an operator that does not lead takes the pods of a lost node out of their Services. A pod that
// answers is a port on loopback with a listener, and a silent one is a port without.
#include "reconcile/standby.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <future>

#include "api/labels.h"
#include "api/pod.h"
#include "apiserver/troubled.h"
#include "plan/root_cause.h"
#include "reconcile/operator.h"
#include "reconcile/resources.h"
#include "reconcile/world.h"
#include "runtime/manager_options.h"
#include "support/free_port.h"
#include "support/relist.h"

namespace {

using base::Json;
using testing::ElementsAre;
using testing::IsEmpty;
using namespace std::chrono_literals;

class Standby : public testing::Test {
  protected:
    Standby() {
        observer_.watch(reconcile::scalableApps(), "", apps_);
        observer_.watch(test::typeOf("Pod"), "", pods_);
        standby_.watchPods(pods_);
        addApp("shop");
        renewLeader();
        renewNode("n1");
        renewNode("n2");
    }

    // NAME-1 on n1 answers, and NAME-2 on n2 does not.
    void addApp(const std::string& name, const std::string& namespace_ = "ns") {
        auto app = test::app({{"replicas", 2}}, name);
        app["metadata"]["namespace"] = namespace_;
        app = server_->put(reconcile::scalableApps(), app);
        for (const auto& [number, port] : {std::pair("1", open_), {"2", closed_}}) {
            Json pod = *base::parseJson(R"({"apiVersion":"v1","kind":"Pod",
                "spec":{"containers":[{"name":"web","ports":[{"name":"http"}]}]},
                "status":{"phase":"Running","podIP":"127.0.0.1","conditions":[
                    {"type":"ContainersReady","status":"True"},{"type":"Ready","status":"True"}]}})");
            const Json owner{{"apiVersion", "scalableapp.dev/v1alpha1"},
                             {"kind", "ScalableApp"},
                             {"name", name},
                             {"uid", base::textAt(app, "/metadata/uid")},
                             {"controller", true}};
            pod["metadata"] = {{"name", name + "-" + number},
                               {"namespace", namespace_},
                               {"labels", {{api::kAppLabel, name}, {api::kTierLabel, "web"}}},
                               {"ownerReferences", Json::array({owner})}};
            pod["spec"]["nodeName"] = std::string("n") + number;
            pod["spec"]["containers"][0]["ports"][0]["containerPort"] = port;
            server_->put(test::typeOf("Pod"), pod);
        }
    }

    void setPort(const std::string& name, uint16_t port) {
        server_->edit(test::typeOf("Pod"), {"ns", name}, [&](Json& pod) {
            pod["spec"]["containers"][0]["ports"][0]["containerPort"] = port;
        });
    }

    Json putLease(const kube::ObjectKey& key, const char* holder, base::WallTime renewed) {
        return server_->put(reconcile::kLeaseType,
                            {{"apiVersion", "coordination.k8s.io/v1"},
                             {"kind", "Lease"},
                             {"metadata", {{"namespace", key.namespace_}, {"name", key.name}}},
                             {"spec",
                              {{"holderIdentity", holder},
                               {"leaseDurationSeconds", 40},
                               {"renewTime", base::formatMicroTime(renewed)}}}});
    }

    void renewLeader(std::chrono::seconds clockBehind = 0s) {
        putLease(leader_, "leader", clock_.wall() - clockBehind);
    }

    void renewNode(const std::string& node) {
        standby_.nodeLeaseChanged(node, putLease({"kube-node-lease", node}, "", clock_.wall()));
    }

    // n2 and the leader stop renewing.
    void loseNode() {
        clock_.advance(11s);
        renewNode("n1");
    }

    std::vector<std::string> notReady() const {
        std::vector<std::string> out;
        for (const auto& pod : server_->all(test::typeOf("Pod"))) {
            if (!api::isReadyPod(pod)) {
                out.push_back(base::textAt(pod, "/metadata/name"));
            }
        }
        return out;
    }

    void fill(runtime::Store& store, const kube::ResourceType& type) const {
        std::vector<kube::ObjectPtr> objects;
        for (const auto& object : server_->all(type)) {
            objects.push_back(kube::Object::fromJson(object));
        }
        test::relist(store, objects, server_->version());
    }

    std::vector<std::string> notReadyAfterStep() {
        fill(apps_, reconcile::scalableApps());
        fill(pods_, test::typeOf("Pod"));
        standby_.step(client_, leader_, {});
        return notReady();
    }

    const kube::ObjectKey leader_{"system", "operator"};
    runtime::HttpServer listener_;
    uint16_t open_ = *listener_.listen("127.0.0.1", 0);
    uint16_t closed_ = support::freePort();
    std::shared_ptr<test::ApiServer> server_ = std::make_shared<test::ApiServer>();
    std::shared_ptr<test::FaultyTransport> troubled_ =
        std::make_shared<test::FaultyTransport>(server_);
    kube::Client client_{troubled_, {}};
    test::FakeClock clock_;
    runtime::Store apps_;
    runtime::Store pods_;
    reconcile::Observer observer_;
    reconcile::Standby standby_{observer_, clock_};
};

TEST_F(Standby, SendsNoRequestWhileNodesRenewOrLongAfterOneWasLost) {
    clock_.advance(10s);
    EXPECT_THAT(notReadyAfterStep(), IsEmpty());
    clock_.advance(2min);
    EXPECT_THAT(notReadyAfterStep(), IsEmpty());
    EXPECT_THAT(server_->requests(), IsEmpty());
}

TEST_F(Standby, MarksSilentPodsOnlyOnceTheLeaderHasMissedARenewal) {
    loseNode();
    renewLeader();
    EXPECT_THAT(notReadyAfterStep(), IsEmpty());
    clock_.advance(2s);
    EXPECT_THAT(notReadyAfterStep(), IsEmpty());
    clock_.advance(1s);
    EXPECT_THAT(notReadyAfterStep(), ElementsAre("shop-2"));
    notReadyAfterStep();
    EXPECT_EQ(server_->mutations(), 1U);
}

TEST_F(Standby, NeverMakesAPodReadyAgain) {
    addApp("blog");
    loseNode();
    ASSERT_THAT(notReadyAfterStep(), ElementsAre("blog-2", "shop-2"));
    setPort("shop-2", open_);
    clock_.advance(11s);  // n1 is overdue now, so the standby still looks
    renewNode("n2");
    EXPECT_THAT(notReadyAfterStep(), ElementsAre("blog-2", "shop-2"));
}

TEST_F(Standby, RemovesNothingWhenItIsCutOffFromThePods) {
    setPort("shop-1", closed_);
    loseNode();
    EXPECT_THAT(notReadyAfterStep(), IsEmpty());
}

TEST_F(Standby, RemovesNothingWhenItCannotReadTheLeadersLease) {
    loseNode();
    server_->failNext(1, "GET", "leases", 403);
    EXPECT_THAT(notReadyAfterStep(), IsEmpty());
    EXPECT_THAT(notReadyAfterStep(), ElementsAre("shop-2"));
}

TEST_F(Standby, YieldsToALeaderThatReturnsDuringTheProbes) {
    loseNode();
    int reads = 0;
    server_->onRequest([&](const kube::HttpRequest& /*request*/) {
        if (++reads == 2) {
            renewLeader();
        }
        return std::nullopt;
    });
    EXPECT_THAT(notReadyAfterStep(), IsEmpty());
    EXPECT_EQ(reads, 2);
}

TEST_F(Standby, IgnoresTheLeadersClockOnceItHasSeenARenewal) {
    setPort("shop-2", open_);
    loseNode();
    renewLeader(1h);
    ASSERT_THAT(notReadyAfterStep(), IsEmpty());
    setPort("shop-2", closed_);
    clock_.advance(2s);
    renewLeader(1h);
    EXPECT_THAT(notReadyAfterStep(), IsEmpty());
}

TEST_F(Standby, LeavesAPausedApplicationAlone) {
    addApp("blog");
    server_->edit(reconcile::scalableApps(), {"ns", "shop"},
                  [](Json& app) { app["spec"]["management"] = "Observe"; });
    loseNode();
    EXPECT_THAT(notReadyAfterStep(), ElementsAre("blog-2"));
}

TEST_F(Standby, ReachesMoreApplicationsThanItProbesAtOnce) {
    for (int i = 0; i < 60; ++i) {
        addApp("app" + std::to_string(i));
    }
    loseNode();
    EXPECT_EQ(notReadyAfterStep().size(), 61U);
}

TEST_F(Standby, PassesOverANamespaceWhosePatchesHang) {
    addApp("blog", "hanging");
    addApp("wiki", "hanging");
    troubled_->begin({.part = "/namespaces/hanging/"});
    loseNode();
    EXPECT_THAT(notReadyAfterStep(), ElementsAre("shop-2"));
    EXPECT_EQ(troubled_->met(), 1);
}

TEST_F(Standby, PassesOverAMalformedPod) {
    addApp("blog");
    server_->edit(test::typeOf("Pod"), {"ns", "blog-2"},
                  [](Json& pod) { pod["metadata"]["labels"][api::kZoneLabel] = 7; });
    loseNode();
    EXPECT_THAT(notReadyAfterStep(), ElementsAre("shop-2"));
}

TEST_F(Standby, RunsInAnOperatorThatDoesNotHoldTheLease) {
    const auto now = base::systemClock().wall();
    putLease(leader_, "leader", now - 20s);
    putLease({"kube-node-lease", "n1"}, "", now);
    putLease({"kube-node-lease", "n2"}, "", now - 20s);
    runtime::Manager manager(test::managerOptions(server_, "standby"));
    const reconcile::Operator parts(manager, {.namespaces = {}, .nodeLeases = true});
    auto exit = std::async(std::launch::async, [&] { return manager.run(); });
    EXPECT_TRUE(server_->waitFor([&] { return !notReady().empty(); }));
    manager.shutdown();
    EXPECT_EQ(exit.get(), 0);
    EXPECT_THAT(notReady(), ElementsAre("shop-2"));
    EXPECT_EQ(server_->mutations(), 1U) << "it has neither taken the Lease nor reconciled";
}

}  // namespace
