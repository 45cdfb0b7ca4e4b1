#include "e2e/support/faults.h"

#include <signal.h>

#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <iterator>

namespace e2e {
namespace {

constexpr const char* kListen = "127.0.0.1:18089";

std::string environment(const char* name) {
    const char* value = std::getenv(name);
    return value != nullptr ? value : "";
}

std::vector<std::string> insideTheCluster(std::vector<std::string> command) {
    command.insert(command.begin(), {environment("CLUSTER"), "exec", "--"});
    return command;
}

RunResult system(std::vector<std::string> args) {
    args.insert(args.begin(), {environment("CLUSTER"), "kubectl", "-n", kSystemNamespace});
    return run(args);
}

void chaosInTheCluster(int replicas) {
    auto scaled =
        system({"scale", "deployment/scalableapp-chaos", "--replicas=" + std::to_string(replicas)});
    EXPECT_TRUE(scaled.ok()) << scaled.err;
}

}  // namespace

void FaultTest::TearDown() {
    if (chartChanged_) {
        auto back = helm({"-n", kSystemNamespace, "rollback", "scalableapp", "--wait"});
        EXPECT_TRUE(back.ok()) << back.err;
    }
    ClusterTest::TearDown();
}

void FaultTest::changeChartValues(std::vector<std::string> options) {
    options.insert(options.begin(), {"-n", kSystemNamespace, "upgrade", "scalableapp", E2E_CHART,
                                     "--reuse-values", "--wait"});
    chartChanged_ = true;
    auto changed = helm(std::move(options));
    ASSERT_TRUE(changed.ok()) << changed.err;
}

void FaultTest::shop() {
    apply(appYaml("shop", "replicas: 6, overrides: {tolerations: []}",
                  "{scalableapp.dev/chaos: allowed}"));
    ASSERT_TRUE(becomesReady("shop"));
}

std::optional<base::Json> FaultTest::finished(const std::string& name, std::chrono::seconds bound) {
    std::optional<base::Json> done;
    EXPECT_TRUE(eventually(bound, "the run of " + name + " is over", [&] {
        auto run = get("chaosrun", name + "-1");
        if (run && base::at(*run, "/status/verdict") != nullptr) {
            done = run;
        }
        return done.has_value();
    }));
    return done;
}

std::optional<base::Json> FaultTest::judged(const std::string& name, const std::string& experiment,
                                            std::chrono::seconds bound,
                                            const std::function<void()>& before) {
    constexpr int kTurns = 3;
    for (int turn = 1;; ++turn) {
        before();
        apply(experiment);
        auto run = finished(name, bound);
        if (!run || turn == kTurns || base::stringAt(*run, "/status/reason") != "ProbeBlind") {
            return run;
        }
        std::printf("%s: the probe was blind, once more\n", name.c_str());
        EXPECT_TRUE(kubectl({"delete", "chaosexperiment", name}).ok());
        EXPECT_TRUE(
            eventually(60s, "its run is gone", [&] { return !exists("chaosrun", name + "-1"); }));
    }
}

base::Json FaultTest::survives(const std::string& name) {
    std::ifstream file(std::string(E2E_CHAOS_EXAMPLES) + "/" + name + ".yaml");
    auto run = judged(name, {std::istreambuf_iterator<char>(file), {}}, 300s)
                   .value_or(base::Json::object());
    auto report = plugin({"chaos", "report", name + "-1"}).out;
    std::printf("%s\n", report.c_str());
    EXPECT_EQ(base::textAt(run, "/status/verdict"), "Resilient") << report;
    return run;
}

std::string FaultTest::faulty(const std::string& name, const std::string& fault,
                              const std::string& target, int errorPercent,
                              const std::string& moreSafety) {
    return "apiVersion: scalableapp.dev/v1alpha1\nkind: ChaosExperiment\nmetadata: {name: " + name +
           "}\nspec:\n  app: shop\n  target: {" + target + "}\n  fault: {" + fault +
           "}\n  load: {requestsPerSecond: 50}\n" +
           "  safety: {maxTargets: 4, maxTargetsPercent: 67" +
           (moreSafety.empty() ? "" : ", " + moreSafety) + "}\n" +
           "  expectations: {webErrorPercent: " + std::to_string(errorPercent) +
           ", redundancyRestoredSeconds: 60}\n";
}

std::string FaultTest::marks() {
    return cluster({"get", "nodes", "-o",
                    "jsonpath={range .items[*]}{.metadata.annotations."
                    "scalableapp\\.dev/chaos-fault}{.spec.unschedulable}{end}"})
        .out;
}

testing::AssertionResult FaultTest::nothingIsMarked(std::chrono::seconds bound) {
    return eventually(bound, "no node is marked or cordoned", [] { return marks().empty(); });
}

LocalChaosProcess::LocalChaosProcess(const std::string& name)
    : log_(std::filesystem::path(environment("E2E_LOGS")) / ("chaos-beside-" + name + ".log")) {
    chaosInTheCluster(0);
    EXPECT_TRUE(eventually(60s, "the chaos process in the cluster rests", [] {
        auto pods =
            system({"get", "pods", "-l", "app.kubernetes.io/component=chaos", "-o", "name"});
        return pods.ok() && pods.out.empty();
    }));
    start();
}

LocalChaosProcess::~LocalChaosProcess() {
    process_.reset();
    chaosInTheCluster(1);
}

void LocalChaosProcess::start() {
    auto driver = environment("CLUSTER") + " node";
    process_.emplace(
        insideTheCluster({CHAOS_BINARY, "--leader-elect=false", "--node-faults", "--shared-nodes",
                          "--probe-image", environment("OPERATOR_IMAGE"), "--power-command", driver,
                          "--network-command", driver, "--listen", kListen}),
        log_);
    EXPECT_TRUE(eventually(60s, "the chaos process beside the cluster is ready", [] {
        return run(insideTheCluster({"curl", "-fs", "-o", "/dev/null",
                                     std::string("http://") + kListen + "/readyz"}))
            .ok();
    })) << log_;
}

void LocalChaosProcess::crash() {
    kill(-process_->pid(), SIGKILL);
    process_.reset();
    start();
}

}  // namespace e2e
