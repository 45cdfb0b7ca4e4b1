// A stub API server for the plugin, with responses that the test defines. Any other path returns an
// empty list or 404. Call answer() before the plugin runs; the other members are thread-safe.
#pragma once

#include <map>
#include <mutex>
#include <string>
#include <vector>

#include "base/json.h"
#include "e2e/support/process.h"
#include "support/http_stub.h"

namespace cli_test {

inline constexpr const char* kShopPath =
    "/apis/scalableapp.dev/v1alpha1/namespaces/ns/scalableapps/shop";

struct StubAnswer {
    int status = 200;
    base::Json body = base::Json::object();  // a string is sent as plain text
};

class StubCluster {
  public:
    StubCluster();
    ~StubCluster();
    StubCluster(const StubCluster&) = delete;
    StubCluster& operator=(const StubCluster&) = delete;

    // Sets the responses for a path (without query). They are sent in order, and the last repeats.
    void answer(const std::string& path, std::vector<StubAnswer> answers);
    // Runs the plugin against this cluster, in the namespace "ns".
    e2e::RunResult run(std::vector<std::string> args, const std::string& input = "") const;
    // Like run(), for a command that first looks for kubectl, which may not be installed.
    e2e::RunResult runWithFailingKubectl(std::vector<std::string> args) const;
    // Returns the command line that run() uses, for a test that starts the plugin itself.
    std::vector<std::string> commandLine(std::vector<std::string> args) const;
    std::vector<support::StubRequest> requests() const { return server_.requests(); }

  private:
    StubAnswer next(const std::string& path);

    std::mutex mutex_;
    std::map<std::string, std::vector<StubAnswer>> answers_;
    std::string kubeconfig_;
    support::HttpStub server_;
};

}  // namespace cli_test
