// Nothing that is wrong in the namespace "bad" delays the namespace "good". The whole controller
// runs here, with its threads, and finds the trouble at its start, as after a restart.
#include <gtest/gtest.h>

#include <atomic>
#include <condition_variable>
#include <future>
#include <regex>
#include <thread>

#include "api/labels.h"
#include "chaos/controller/controller.h"
#include "chaos/effects/node_mark.h"
#include "chaos/model/kinds.h"
#include "chaos/support/cases.h"
#include "chaos/support/samples.h"
#include "runtime/manager_options.h"

namespace chaos::fake {
namespace {

// Requests that match get no answer, as with an admission webhook that hangs.
class HangingRequests : public test::ForwardingTransport {
  public:
    HangingRequests(std::shared_ptr<test::ApiServer> server, const std::string& method,
                    const std::string& path)
        : ForwardingTransport(std::move(server)),
          pattern_("^" + method + " .*/namespaces/bad/" + path) {}

    kube::ApiResult<kube::HttpResponse> send(const kube::HttpRequest& request,
                                             std::stop_token stop) override {
        if (request.target.find("/bad/") != std::string::npos &&
            std::regex_search(request.method + " " + request.target, pattern_)) {
            std::mutex mutex;
            std::unique_lock lock(mutex);
            ++count;
            std::condition_variable_any().wait(lock, stop, [] { return false; });
        }
        return ForwardingTransport::send(request, stop);
    }

    std::atomic<int> count = 0;

  private:
    std::regex pattern_;
};

class TwoNamespaces : public testing::Test {
  protected:
    void SetUp() override { server->put(kNodes, {{"metadata", {{"name", "node"}}}}); }
    void TearDown() override {
        if (manager_) {
            manager_->shutdown();
            EXPECT_EQ(exit_.get(), 0);
        }
    }

    void start(const std::string& method, const std::string& path, bool byName = false) {
        hanging = std::make_shared<HangingRequests>(server, method, path);
        auto options = test::managerOptions(hanging, "chaos");
        options.leaderElection = false;
        options.grace = 0ms;
        manager_.emplace(std::move(options));
        ControllerOptions own;
        own.namespaces = byName ? std::vector<std::string>{"bad", "good"} : own.namespaces;
        own.probeImage = "scalableapp:test";
        own.site.nodes = own.site.networkPolicies = true;
        own.webhookSecret = testing::TempDir() + "no-such-secret";
        controller_.emplace(*manager_, own);
        exit_ = std::async(std::launch::async, [this] { return manager_->run(); });
    }

    static base::Json metadataOf(const std::string& where, const std::string& name,
                                 const base::Json& labels = base::Json::object()) {
        return {{"namespace", where}, {"name", name}, {"labels", labels}};
    }
    static base::Json specFor(const std::string& app, const char* fault = "PodKill") {
        auto spec = faultCase(fault).spec;
        spec["app"] = app;
        return spec;
    }

    void addApp(const std::string& where, const std::string& name) {
        const auto ready =
            base::parseJson(R"({"conditions": [{"type": "Ready", "status": "True"}]})").value();
        server->put(kScalableApps,
                    {{"metadata",
                      metadataOf(where, name, {{topology::kOptInLabel, topology::kOptInValue}})},
                     {"spec", {{"web", {{"image", "shop:1"}}}}},
                     {"status", ready}});
        for (const char* suffix : {"-0", "-1"}) {
            server->put(kPods, {{"metadata",
                                 metadataOf(where, name + suffix,
                                            {{api::kAppLabel, name}, {api::kTierLabel, "web"}})},
                                {"spec", {{"nodeName", "node"}}},
                                {"status", ready}});
        }
    }
    void addSchedule(const std::string& where, const std::string& name) {
        server->put(
            kChaosSchedules,
            {{"metadata", metadataOf(where, name)},
             {"spec",
              {{"schedule", "0 0 29 2 *"}, {"suspend", true}, {"experiment", specFor(name)}}},
             {"status", where == "good"
                            ? base::parseJson(R"({"pendingNotifications": [{"run": "a"}]})").value()
                            : base::Json::object()}});
    }
    void addLeftover(const std::string& where) {
        server->put(kNetworkPolicies,
                    {{"metadata", metadataOf(where, "left", {{probes::kRunLabel, "gone"}})}});
    }

    // More of each kind than its loop has workers.
    void crowdBadNamespace() {
        for (int i = 0; i < kDefaultRunWorkers + 2; ++i) {
            const auto name = "app-" + std::to_string(i);
            addApp("bad", name);
            server->put(kChaosRuns,
                        {{"metadata", metadataOf("bad", name)}, {"spec", specFor(name)}});
            if (i < 18) {
                server->put(kChaosExperiments, {{"metadata", metadataOf("bad", "x-" + name)},
                                                {"spec", specFor("missing")}});
                addSchedule("bad", name);
            }
        }
        addLeftover("bad");
    }

    void addHealthy(const std::string& name) {
        addApp("good", name);
        server->put(kChaosExperiments,
                    {{"metadata", metadataOf("good", name)}, {"spec", specFor(name)}});
        addSchedule("good", name);
    }

    // A request that hangs is nothing that the server could tell of.
    static bool soon(const std::function<bool()>& condition) {
        for (int i = 0; i < 600 && !condition(); ++i) {
            std::this_thread::sleep_for(50ms);
        }
        return condition();
    }
    bool has(const kube::ResourceType& type, const std::string& name,
             const char* pointer = "/metadata") const {
        const auto found = server->find(type, {"good", name});
        return found && base::at(*found, pointer) != nullptr;
    }
    bool webhookWasTried(const std::string& schedule) const {
        return std::ranges::any_of(server->all({"events.k8s.io", "v1", "events", "Event", true}),
                                   [&](const base::Json& event) {
                                       return base::textAt(event, "/reason") == "WebhookFailed" &&
                                              base::textAt(event, "/regarding/name") == schedule;
                                   });
    }
    void expectServed(const std::string& name) {
        EXPECT_TRUE(soon([&] { return has(kPods, name + "-1-probe"); })) << "the run of " << name;
        EXPECT_TRUE(soon([&] { return has(kChaosSchedules, name, "/status/conditions"); })) << name;
        EXPECT_TRUE(soon([&] { return webhookWasTried(name); })) << name;
    }

    std::shared_ptr<test::ApiServer> server =
        std::make_shared<test::ApiServer>(test::ServerOptions{.clock = &base::systemClock()});
    std::shared_ptr<HangingRequests> hanging;

  private:
    std::optional<runtime::Manager> manager_;
    std::optional<Controller> controller_;
    std::future<int> exit_;
};

struct Hang {
    const char* name;
    const char* method;
    const char* path;
    int requests;  // that hang at least, once the trouble is complete
};

constexpr std::array kHangs{Hang{"Everything", "\\w+", "", 60},
                            Hang{"ListsOfRuns", "GET", "chaosruns(\\?|$)", 50},
                            Hang{"StatusWrites", "PATCH", "chaos\\w+/.*/status", 50},
                            Hang{"NewRuns", "POST", "chaosruns", 13},
                            Hang{"Applications", "GET", "scalableapps", 27},
                            Hang{"NewPods", "POST", "pods", 27},
                            Hang{"Leftovers", "DELETE", "networkpolicies", 1}};

// The flag: the namespaces are watched by name.
using HangAndScope = std::tuple<Hang, bool>;

class BesideAHang : public TwoNamespaces, public testing::WithParamInterface<HangAndScope> {};

TEST_P(BesideAHang, EveryLoopServesTheOtherNamespace) {
    const auto hang = std::get<0>(GetParam());
    crowdBadNamespace();
    addHealthy("early");
    addLeftover("good");
    start(hang.method, hang.path, std::get<1>(GetParam()));
    ASSERT_TRUE(soon([&] { return hanging->count >= hang.requests; })) << hanging->count;
    addHealthy("late");
    expectServed("early");
    expectServed("late");
    EXPECT_TRUE(soon([&] { return !has(kNetworkPolicies, "left"); })) << "the sweep";
}

INSTANTIATE_TEST_SUITE_P(All, BesideAHang,
                         testing::Combine(testing::ValuesIn(kHangs), testing::Bool()),
                         [](const testing::TestParamInfo<HangAndScope>& one) {
                             return std::string(std::get<0>(one.param).name) +
                                    (std::get<1>(one.param) ? "ByName" : "");
                         });

TEST_F(TwoNamespaces, OneThatMayNotBeListedDoesNotStopTheStart) {
    server->inject({.times = 1'000'000, .part = "/namespaces/bad/", .status = 403});
    addHealthy("shop");
    addLeftover("good");
    start("NONE", "", true);
    expectServed("shop");
    EXPECT_TRUE(soon([&] { return !has(kNetworkPolicies, "left"); }));
}

class TwoZoneOutages : public TwoNamespaces {
  protected:
    // Its status can never be written again.
    void startBesideStuckRun(const char* patch) {
        base::Json stuck{{"metadata", metadataOf("bad", "a")},
                         {"spec", specFor("shop", "ZoneOutage")}};
        stuck.merge_patch(base::parseJson(patch).value());
        server->put(kChaosRuns, stuck);
        start("PATCH", "chaosruns");
        ASSERT_TRUE(soon([&] { return hanging->count > 0; }));
        server->put(kChaosRuns, {{"metadata", metadataOf("good", "b")},
                                 {"spec", specFor("shop", "ZoneOutage")}});
        ASSERT_TRUE(soon([&] { return has(kChaosRuns, "b", "/status/phase"); }));
    }
    bool hasStarted() const { return has(kChaosRuns, "b", "/status/startedAt"); }

    static constexpr const char* kOverdueHolder =
        R"({"metadata": {"finalizers": ["scalableapp.dev/chaos-fault"]},
        "status": {"phase": "Reverting", "abortAt": "2020-01-01T00:00:00Z"}})";
};

TEST_F(TwoZoneOutages, OneThatCannotStartKeepsNobodyWaiting) {
    startBesideStuckRun("{}");
    EXPECT_TRUE(hasStarted());
}

TEST_F(TwoZoneOutages, OneThatIsPastItsTimeLimitKeepsNobodyWaiting) {
    startBesideStuckRun(
        R"({"status": {"phase": "SteadyState", "abortAt": "2020-01-01T00:00:00Z"}})");
    EXPECT_TRUE(hasStarted());
}

TEST_F(TwoZoneOutages, OneWhoseZoneIsOpenAgainKeepsNobodyWaiting) {
    startBesideStuckRun(kOverdueHolder);
    EXPECT_TRUE(hasStarted());
}

TEST_F(TwoZoneOutages, OneWhoseZoneIsStillClosedForbidsASecond) {
    server->put(kNodes,
                {{"metadata", {{"name", "closed"}, {"labels", {{effects::kMarkLabel, "true"}}}}}});
    startBesideStuckRun(kOverdueHolder);
    EXPECT_FALSE(hasStarted());
}

TEST_F(TwoZoneOutages, OneThatIsUnderWayGoesFirst) {
    startBesideStuckRun(
        R"({"status": {"phase": "SteadyState", "abortAt": "2200-01-01T00:00:00Z"}})");
    EXPECT_FALSE(hasStarted());
}

}  // namespace
}  // namespace chaos::fake
