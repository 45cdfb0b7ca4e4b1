// A healthy application is served whatever is wrong in the namespace beside it, also after a restart
// and where namespaces are watched by name. operator/reconcile/README.md lists the troubles.
#include <gtest/gtest.h>

#include <functional>
#include <future>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "api/labels.h"
#include "apiserver/troubled.h"
#include "reconcile/operator.h"
#include "reconcile/resources.h"
#include "reconcile/world.h"
#include "runtime/manager_options.h"

namespace neighbours_test {
namespace {

using base::Json;

constexpr int kWorkers = 8;
constexpr int kSickApps = kWorkers + 2;
constexpr const char* kSick = "/namespaces/sick/";

class Process {
  public:
    Process(std::shared_ptr<kube::Transport> transport, const std::vector<std::string>& namespaces)
        : manager_(options(std::move(transport))),
          parts_(manager_, {.namespaces = namespaces, .workers = kWorkers}),
          exit_(std::async(std::launch::async, [this] { return manager_.run(); })) {}
    ~Process() {
        manager_.shutdown();
        EXPECT_EQ(exit_.get(), 0);
    }

    bool exports(const std::string& line) {
        return manager_.metrics().text().find(line) != std::string::npos;
    }

  private:
    static runtime::ManagerOptions options(std::shared_ptr<kube::Transport> transport) {
        auto out = test::managerOptions(std::move(transport), "");
        out.grace = std::chrono::milliseconds(50);
        return out;
    }

    runtime::Manager manager_;
    reconcile::Operator parts_;
    std::future<int> exit_;
};

class Neighbours : public testing::TestWithParam<bool> {
  protected:
    static std::vector<std::string> namespaces() {
        return GetParam() ? std::vector<std::string>{"sick", "ns"} : std::vector<std::string>();
    }

    void addSickApps(const std::function<void(Json&)>& change = {}) {
        for (int i = 0; i < kSickApps; ++i) {
            auto app = test::app({{"replicas", 2}}, "app-" + std::to_string(i));
            app["metadata"]["namespace"] = "sick";
            if (change) {
                change(app);
            }
            server_->put(reconcile::scalableApps(), app);
        }
    }

    // The first call creates the healthy application, and each further one edits it.
    bool healthyAppIsServed() {
        const auto image = "shop:" + std::to_string(++edits_);
        server_->put(reconcile::scalableApps(), test::app({{"replicas", 2}, {"image", image}}));
        return server_->waitFor([&] {
            const auto web = server_->find(test::typeOf("Deployment"), {"ns", "shop-web"});
            return web && base::textAt(*web, "/spec/template/spec/containers/0/image") == image;
        });
    }

    // `requests` have to meet the trouble before the healthy application is looked at.
    void expectServedBeside(const test::Trouble& trouble, int requests,
                            const std::string& metric = "") {
        for (const char* process : {"the first process", "after a restart"}) {
            SCOPED_TRACE(process);
            troubled_->begin(trouble);
            Process running(troubled_, namespaces());
            ASSERT_TRUE(server_->waitFor([&] { return troubled_->met() >= requests; }));
            EXPECT_TRUE(healthyAppIsServed());
            EXPECT_TRUE(running.exports(metric));
        }
    }

    // Only watches of one namespace can fail for it alone.
    static std::string unserved() {
        return GetParam() ? R"(controller_namespace_served{namespace="sick"} 0)" : "";
    }

    std::shared_ptr<test::ApiServer> server_ = std::make_shared<test::ApiServer>();
    std::shared_ptr<test::FaultyTransport> troubled_ =
        std::make_shared<test::FaultyTransport>(server_);
    int edits_ = 0;
};

TEST_P(Neighbours, OfAWebhookThatHangs) {
    addSickApps();
    expectServedBeside({.part = kSick, .writesOnly = true}, kWorkers - 1);
}

TEST_P(Neighbours, OfAWebhookThatIsDown) {
    addSickApps();
    expectServedBeside(
        {.part = kSick, .writesOnly = true, .status = 500, .message = "failed calling webhook"},
        kSickApps);
}

TEST_P(Neighbours, OfAWebhookOrQuotaThatRefuses) {
    addSickApps();
    expectServedBeside({.part = kSick, .writesOnly = true, .status = 403, .message = "denied"},
                       kSickApps);
}

TEST_P(Neighbours, OfAServerThatAsksToComeBackLater) {
    addSickApps();
    expectServedBeside({.part = kSick, .writesOnly = true, .status = 429, .retryAfter = "30"},
                       kWorkers - 1);
}

TEST_P(Neighbours, OfATerminatingNamespace) {
    addSickApps();
    expectServedBeside({.part = kSick,
                        .writesOnly = true,
                        .status = 403,
                        .message = "unable to create new content because it is being terminated"},
                       kSickApps);
}

TEST_P(Neighbours, OfANamespaceWhoseEveryRequestHangs) {
    addSickApps();
    expectServedBeside({.part = kSick}, kWorkers - 1, unserved());
}

TEST_P(Neighbours, OfAMissingNamespaceOrRole) {
    addSickApps();
    expectServedBeside({.part = kSick, .status = 403}, kSickApps, unserved());
}

TEST_P(Neighbours, OfAKindThatTheServerCannotRead) {
    addSickApps();
    expectServedBeside({.part = "/namespaces/sick/services", .status = 500}, 1, unserved());
}

TEST_P(Neighbours, OfARoleThatIsLostLater) {
    Process running(troubled_, namespaces());
    ASSERT_TRUE(healthyAppIsServed());
    ASSERT_TRUE(server_->waitFor([&] { return !GetParam() || !running.exports(unserved()); }));
    troubled_->begin({.part = kSick, .status = 403});
    addSickApps();
    server_->cutWatches();
    EXPECT_TRUE(
        server_->waitFor([&] { return troubled_->met() > 0 && running.exports(unserved()); }));
    EXPECT_TRUE(healthyAppIsServed());
    troubled_->end();
    EXPECT_TRUE(server_->waitFor([&] {
        return server_->find(test::typeOf("Deployment"), {"sick", "app-0-web"}).has_value();
    }));
}

// Applications with passwords wait for the key in the operator's own namespace.
TEST_P(Neighbours, OfApplicationsThatWaitForTheKey) {
    addSickApps([](Json& app) { app["spec"]["cache"] = Json::object(); });
    expectServedBeside({.part = "/namespaces/system/secrets"}, 1);
}

TEST_P(Neighbours, OfMalformedObjects) {
    addSickApps([](Json& app) {
        const bool badSpec = base::textAt(app, "/metadata/name") < "app-5";
        app[badSpec ? "spec" : "status"] = {{"web", 7}, {"conditions", "none"}, {"sets", {1, 2}}};
    });
    server_->put(
        test::typeOf("Pod"),
        {{"apiVersion", "v1"},
         {"kind", "Pod"},
         {"metadata",
          {{"namespace", "sick"}, {"name", "odd"}, {"labels", {{api::kAppLabel, "app-9"}}}}},
         {"spec", {{"containers", "none"}}},
         {"status", {{"conditions", {1, 2}}}}});
    expectServedBeside({.part = "no request"}, 0);
}

INSTANTIATE_TEST_SUITE_P(Watching, Neighbours, testing::Bool(),
                         [](const auto& test) { return test.param ? "ByName" : "All"; });

}  // namespace
}  // namespace neighbours_test
