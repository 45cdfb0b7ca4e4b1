// A fixture that runs examples/regions in two namespaces of the local cluster: east in zone z1 and
// west in z2. Each reaches the other's database through a NodePort in the other's zone, so a
// partition between the zones cuts the link.
#pragma once

#include <string>
#include <vector>

#include "e2e/support/visitors.h"

namespace e2e {

struct Site {
    std::string region;
    std::string zone;
    std::string namespace_ = {};
    std::string address = {};  // The address of a node.
    int nodePort = 0;          // The port of database cluster 0. Cluster 1 has the next port.
};

class TwoRegions : public VisitedTest {
  protected:
    void SetUp() override;
    void TearDown() override;

    // `changes` is a merge patch for the spec.
    base::Json manifest(const Site& site, const std::string& changes) const;
    // Sets up both regions as in docs/regions.md: east starts first, and west gets its Secrets.
    void setUpBoth(const std::string& changes) const;
    void copySecrets() const;

    static RunResult in(const Site& site, std::vector<std::string> arguments,
                        const std::string& input = "");
    static RunResult pluginIn(const Site& site, std::vector<std::string> arguments);
    // Runs `kubectl scalableapp region WORD shop WORDS...`.
    static RunResult verb(const Site& site, std::vector<std::string> words,
                          const Site* peer = nullptr);
    // Runs SQL on the region's leader. Returns the output or error without the last line break.
    static std::string sql(const Site& site, const std::string& statement);
    static std::string shown(const Site& site, const std::string& jsonPath);
    static std::string said(const Site& site, const std::string& type, const char* field);

    static testing::AssertionResult reports(const Site& site, const std::string& state,
                                            const std::string& reason = "Serving");
    static testing::AssertionResult isReady(const Site& site);
    // Runs a region drill, expects that it succeeds without losing a write, and prints the figures.
    void drill() const;

    std::string example_;  // A file in examples/regions for both; if empty, each has its own.
    Site east_{.region = "east", .zone = "z1"};
    Site west_{.region = "west", .zone = "z2"};
};

}  // namespace e2e
