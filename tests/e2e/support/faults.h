// A fixture that starts chaos runs against the application "shop" and checks that they clean up.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "e2e/support/cluster.h"
#include "e2e/support/process.h"

namespace e2e {

class FaultTest : public ClusterTest {
  protected:
    void TearDown() override;
    // Upgrades the operator's release with these Helm options until the test ends; once per test.
    // After a `kubectl patch` instead, later upgrades would conflict on the patched field.
    void changeChartValues(std::vector<std::string> options);
    // Deploys six web pods that allow chaos and are evicted from a dead node at once.
    void shop();
    // Waits for the experiment's first run to finish and returns it.
    std::optional<base::Json> finished(const std::string& name, std::chrono::seconds bound);
    // Applies the experiment and returns its run. Retries if the run was inconclusive because a
    // busy machine starved the probe of CPU for a second. `before` is called before each attempt.
    std::optional<base::Json> judged(
        const std::string& name, const std::string& experiment, std::chrono::seconds bound,
        const std::function<void()>& before = [] {});
    // Runs examples/chaos/NAME.yaml as it is, and expects the verdict Resilient.
    base::Json survives(const std::string& name);
    // Returns an experiment as YAML. The arguments are fields in YAML flow style.
    static std::string faulty(const std::string& name, const std::string& fault,
                              const std::string& target, int errorPercent = 2,
                              const std::string& moreSafety = "");
    // Lists the marks and cordons that faults have left on any node.
    static std::string marks();
    [[nodiscard]] static testing::AssertionResult nothingIsMarked(std::chrono::seconds bound = 10s);

  private:
    bool chartChanged_ = false;
};

// A chaos process that runs on this machine, where it can switch the local cluster's nodes. The
// chaos Deployment in the cluster is scaled to zero while this object lives.
class LocalChaosProcess {
  public:
    // Starts the process. The test fails if the process does not become ready.
    explicit LocalChaosProcess(const std::string& name);
    ~LocalChaosProcess();
    LocalChaosProcess(const LocalChaosProcess&) = delete;
    LocalChaosProcess& operator=(const LocalChaosProcess&) = delete;

    // Kills the process and starts a new one.
    void crash();

  private:
    void start();

    const std::string log_;
    std::optional<Background> process_;
};

}  // namespace e2e
