// The manifests of examples/regions as two namespaces of the local cluster: east in the zone z1 and
// west in z2. Each reaches the other's database by a NodePort in that region's own zone, so that a
// partition of the zones cuts the link.
//
//   ASSERT_NO_FATAL_FAILURE(setUpBoth("{}"));
//   ASSERT_TRUE(verb(east_, {"switchover", "--to", "west"}, &west_).ok());
#pragma once

#include <string>
#include <vector>

#include "e2e/support/visitors.h"

namespace e2e {

struct Site {
    std::string region;
    std::string zone;
    std::string namespace_ = {};
    std::string address = {};  // of a node
    int nodePort = 0;          // of cluster 0; cluster 1 has the next
};

class TwoRegions : public VisitedTest {
  protected:
    void SetUp() override;
    void TearDown() override;

    // `changes`: a merge patch of the spec.
    base::Json manifest(const Site& site, const std::string& changes) const;
    // As docs/regions.md says: east runs first, and west gets its Secrets.
    void setUpBoth(const std::string& changes) const;
    void copySecrets() const;

    static RunResult in(const Site& site, std::vector<std::string> arguments,
                        const std::string& input = "");
    static RunResult pluginIn(const Site& site, std::vector<std::string> arguments);
    // `kubectl scalableapp region WORD shop WORDS...`
    static RunResult verb(const Site& site, std::vector<std::string> words,
                          const Site* peer = nullptr);
    // On the region's leader. Returns the output or the error, without the last line break.
    static std::string sql(const Site& site, const std::string& statement);
    static std::string shown(const Site& site, const std::string& jsonPath);
    static std::string said(const Site& site, const std::string& type, const char* field);

    static testing::AssertionResult reports(const Site& site, const std::string& state,
                                            const std::string& reason = "Serving");
    static testing::AssertionResult isReady(const Site& site);
    // Expects the verdict Resilient, and prints the figures.
    void drill() const;

    std::string example_;  // a file of examples/regions for both; empty: each has its own
    Site east_{.region = "east", .zone = "z1"};
    Site west_{.region = "west", .zone = "z2"};
};

}  // namespace e2e
