// The fixture of end-to-end tests. It uses only kubectl, helm and the local cluster's node
// controls. It never uses the project's own API client, so that one bug cannot hide another.
//
// tests/run sets these variables: KUBECTL and HELM (commands), SHOP_IMAGE, E2E_LOGS (a folder) and
// CLUSTER (tests/cluster/cluster). On other clusters CLUSTER is empty, and tests that switch nodes
// off are skipped.
#pragma once

#include <gtest/gtest.h>

#include <chrono>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "base/json.h"
#include "e2e/support/process.h"

namespace e2e {

using namespace std::chrono_literals;

inline constexpr const char* kSystemNamespace = "scalableapp-system";

// Polls until `check` is true. After `bound` it fails with a message that names `what`.
[[nodiscard]] testing::AssertionResult eventually(std::chrono::seconds bound,
                                                  const std::string& what,
                                                  const std::function<bool()>& check);
// Succeeds if `check` stays true for the whole `span`.
[[nodiscard]] testing::AssertionResult throughout(std::chrono::seconds span,
                                                  const std::string& what,
                                                  const std::function<bool()>& check);

std::string shopImage();

// Runs a test in its own namespace, which enforces the `restricted` Pod Security level and is
// deleted afterwards. After a failure, its objects, events and logs are first saved to E2E_LOGS.
class ClusterTest : public testing::Test {
  protected:
    void SetUp() override;
    void TearDown() override;

    const std::string& ns() const { return namespace_; }

    // Moves the test into the namespace e2e-shared-NAME and waits until the application "shop" of
    // the manifest is Ready there. It keeps running for the next test, unless this one fails.
    // `shared_application` of tests/e2e/CMakeLists.txt removes it after the last one.
    void useSharedApplication(const std::string& name, const std::string& manifest);

    // Runs kubectl in this test's namespace.
    RunResult kubectl(std::vector<std::string> args, const std::string& input = "",
                      std::chrono::seconds timeout = 60s) const;
    // Runs the freshly built `kubectl scalableapp` plugin in this test's namespace.
    RunResult plugin(std::vector<std::string> args, std::chrono::seconds timeout = 60s) const;
    // Waits until `status` or `release status` suggests a command with this beginning, and runs it.
    RunResult followAdvice(const std::string& beginning) const;
    // Runs kubectl without selecting a namespace.
    static RunResult cluster(std::vector<std::string> args, const std::string& input = "",
                             std::chrono::seconds timeout = 60s);
    static RunResult helm(std::vector<std::string> args, std::chrono::seconds timeout = 180s);
    // Runs a control command of the local cluster, such as {"node", "off", "kn1"}. It does not skip
    // the test on other clusters, so check havePower() first.
    static RunResult power(std::vector<std::string> args, std::chrono::seconds timeout = 60s);
    static bool havePower();
    // Builds the oldest supported image of a server, such as "redis", for the local cluster. Other
    // clusters pull it.
    [[nodiscard]] static testing::AssertionResult loadOldest(const std::string& server);

    // Runs `kubectl apply` and asserts that it succeeds.
    void apply(const std::string& yaml) const;
    RunResult tryApply(const std::string& yaml) const;

    std::optional<base::Json> get(const std::string& kind, const std::string& name) const;
    std::vector<base::Json> list(const std::string& kind, const std::string& selector = "") const;
    // Whether the object exists and is not being deleted.
    bool exists(const std::string& kind, const std::string& name) const;
    // Whether the server reports the object as not found. One that waits for finalizers is not
    // gone.
    bool gone(const std::string& kind, const std::string& name) const;
    std::string field(const std::string& kind, const std::string& name,
                      const std::string& pointer) const;

    // Returns a condition of a ScalableApp, or {} if it is absent.
    base::Json condition(const std::string& app, const std::string& type) const;
    bool conditionIs(const std::string& app, const std::string& type,
                     const std::string& status) const;
    [[nodiscard]] testing::AssertionResult becomesReady(const std::string& app,
                                                        std::chrono::seconds bound = 90s) const;
    // Waits until the operator has observed the current generation of the spec.
    [[nodiscard]] testing::AssertionResult isSeen(const std::string& app = "shop") const;
    // Applies a merge patch and waits until the operator has observed it.
    void change(const std::string& patch, const std::string& app = "shop") const;
    // Like change(), but also waits until the application is Ready.
    void becomes(const std::string& patch, std::chrono::seconds bound = 240s) const;
    // Returns the tier's ready pods, sorted by name.
    std::vector<base::Json> readyPods(const std::string& app,
                                      const std::string& tier = "web") const;

    // Returns a minimal manifest. `web` has further fields of spec.web, in YAML flow style.
    static std::string appYaml(const std::string& name, const std::string& web,
                               const std::string& labels = "{}");

  private:
    void saveEvidence() const;
    std::string stateOfOperator() const;
    void enterNamespace(const std::string& name);
    std::string namespace_;
    bool shared_ = false;
};

}  // namespace e2e
