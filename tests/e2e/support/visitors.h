// A fixture that sends steady traffic to the Service of "shop" from inside the cluster, to check
// that no request fails while the application changes. Tests are skipped unless OPERATOR_IMAGE
// names the image that contains scalableapp-probe.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "e2e/support/cluster.h"

namespace e2e {

struct Visitors {
    std::string name = "visitors";
    std::string path = "/";
    int requestsPerSecond = 200;
    int seconds = 900;
    int timeoutMilliseconds = 2000;  // A later response counts as a failure.
    std::string where = "{}";        // The node selector of the probe pod.
};

// The results of the visitors' requests so far.
struct Tally {
    int64_t sent = 0;
    int64_t ok = 0;
    int64_t longestGapMs = 0;
    int64_t probeLateMs = 0;  // A high value means that the machine was overloaded.
    int64_t lastSecond = 0;
    int64_t lastFailure = 0;  // The second in which a request last failed.
    std::map<std::string, int64_t> errors;
};

class VisitedTest : public ClusterTest {
  protected:
    void SetUp() override;

    // Starts the traffic and returns once the first requests have been served.
    void sendVisitors(const Visitors& visitors = {});
    Tally tally(const std::string& visitors = "visitors") const;
    // Expects that no request has failed, after waiting a few seconds for late failures.
    void expectNobodyFailed(const std::string& what);
};

}  // namespace e2e
