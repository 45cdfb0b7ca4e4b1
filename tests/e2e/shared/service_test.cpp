// examples/service.yaml as people use it: releases, changed configuration, ways back.
#include <fstream>
#include <iterator>

#include "e2e/support/cluster.h"

namespace {

using namespace e2e;

std::string replaced(std::string text, const std::string& from, const std::string& to) {
    auto at = text.find(from);
    EXPECT_NE(at, std::string::npos) << from;
    return at == std::string::npos ? text : text.replace(at, from.size(), to);
}

class Service : public ClusterTest {
  protected:
    // The programs that it names are those of somebody's image: any other of the shop's does.
    static std::string example(const std::string& migration = "[/usr/bin/shop, --help]") {
        std::ifstream in(std::string(E2E_EXAMPLES) + "/service.yaml");
        std::string text{std::istreambuf_iterator<char>(in), {}};
        text = replaced(text, "image: shop:1", "image: " + shopImage());
        text = replaced(text, "[bin/migrate]", migration);
        return replaced(text, "[bin/report]", "[/usr/bin/shop, --help]");
    }

    std::string imageOf(const base::Json& pod) const {
        return base::textAt(pod, "/spec/containers/0/image");
    }
    std::string message() const { return base::textAt(condition("orders", "Ready"), "/message"); }
    std::string podNames() const {
        std::string out;
        for (const auto& pod : readyPods("orders")) {
            out += base::textAt(pod, "/metadata/name") + " ";
        }
        return out;
    }
};

TEST_F(Service, HasWhatAnOrdinaryOneNeeds) {
    apply(example());
    ASSERT_TRUE(becomesReady("orders")) << message();
    auto pods = readyPods("orders");
    ASSERT_EQ(pods.size(), 2U);
    auto name = base::textAt(pods[0], "/metadata/name");
    EXPECT_EQ(base::textAt(pods[0], "/status/initContainerStatuses/0/name"), "log-shipper");
    EXPECT_EQ(base::boolAt(pods[0], "/status/initContainerStatuses/0/ready"), true);
    EXPECT_TRUE(exists("service", "orders-ports"));
    EXPECT_EQ(field("ingress", "orders", "/spec/rules/1/host"), "www.orders.example.com");

    auto run = kubectl({"create", "job", "now", "--from=cronjob/orders-job-report"});
    ASSERT_TRUE(run.ok()) << run.err;
    EXPECT_TRUE(eventually(60s, "the report is done",
                           [&] { return field("job", "now", "/status/succeeded") == "1"; }));

    // A changed ConfigMap reaches the pods, and nothing else does.
    auto before = podNames();
    EXPECT_TRUE(throughout(5s, "the same pods", [&] { return podNames() == before; }));
    ASSERT_TRUE(
        kubectl({"patch", "configmap", "orders", "-p", R"({"data":{"logLevel":"debug"}})"}).ok());
    EXPECT_TRUE(eventually(120s, "new pods only", [&] {
        auto now = readyPods("orders");
        return now.size() == 2 && podNames().find(name) == std::string::npos;
    }));
}

TEST_F(Service, AFailedMigrationKeepsTheReleaseBefore) {
    apply(example());
    ASSERT_TRUE(becomesReady("orders")) << message();
    auto before = podNames();
    apply(example("[/usr/bin/shop, --no-such-flag]"));
    EXPECT_TRUE(eventually(60s, "the migration is the cause", [&] {
        return message().find("MigrationFailed") != std::string::npos;
    })) << message();
    EXPECT_NE(message().find("kubectl logs"), std::string::npos) << message();
    EXPECT_EQ(podNames(), before);
    apply(example());
    EXPECT_TRUE(becomesReady("orders")) << message();
    EXPECT_EQ(podNames(), before);
}

TEST_F(Service, GoesBackByTheSpecOnly) {
    apply(appYaml("shop", "replicas: 2"));
    ASSERT_TRUE(becomesReady("shop"));
    auto first = field("scalableapp", "shop", "/spec/web/image");
    ASSERT_TRUE(kubectl({"patch", "scalableapp", "shop", "--type=merge", "-p",
                         R"({"spec":{"web":{"args":["--allow-trouble"]}}})"})
                    .ok());
    auto args = [&] {
        return field("deployment", "shop-web", "/spec/template/spec/containers/0/args/0");
    };
    ASSERT_TRUE(eventually(30s, "the next release", [&] { return args() == "--allow-trouble"; }));

    ASSERT_TRUE(kubectl({"rollout", "undo", "deployment/shop-web"}).ok());
    EXPECT_TRUE(eventually(30s, "it is told what to do instead", [&] {
        return kubectl({"get", "events", "--field-selector=reason=ChangedBack"})
                   .out.find("scalableapp release rollback") != std::string::npos;
    }));
    EXPECT_TRUE(eventually(10s, "it is changed back", [&] { return args() == "--allow-trouble"; }));

    auto back = plugin({"release", "rollback", "shop"}, 180s);
    ASSERT_TRUE(back.ok()) << back.err;
    EXPECT_TRUE(becomesReady("shop"));
    EXPECT_EQ(args(), "");
    EXPECT_EQ(field("scalableapp", "shop", "/spec/web/image"), first);

    auto pods = readyPods("shop");
    ASSERT_TRUE(plugin({"restart", "shop"}).ok());
    auto old = base::textAt(pods.at(0), "/metadata/name");
    EXPECT_TRUE(eventually(120s, "a pod is replaced", [&] { return gone("pod", old); }));
}

}  // namespace
