// One test case for each fault type, with its permitted effect on the cluster of support/cluster.h.
// The tests of crashes, interruptions and deletion during a run iterate over these cases.
#pragma once

#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "chaos/support/cluster.h"

namespace chaos::fake {

struct FaultCase {
    const char* name = "";
    base::Json spec;
    size_t dies = 0;  // The number of pods that the fault kills.
    int off = 0;      // The number of nodes that it powers off.
    int cut = 0;      // The number of nodes that it cuts off from the network.
    int restarts = 0;
    // Whether the simulated cluster enforces NetworkPolicies. Without that, a policy proves
    // nothing.
    bool policies = false;
    const char* verdict = "Resilient";
};

const std::vector<FaultCase>& faultCases();
const FaultCase& faultCase(const std::string& name);
// Returns the faults that last for a time and have to be reverted.
std::vector<FaultCase> lastingFaults();

// Creates an application with six pods in three zones, two operators and the experiment "try".
void prepare(Cluster& cluster, const FaultCase& one);

// Expects that the fault was injected at most once, left nothing behind, and did happen if the run
// passed. `when` labels the failure messages.
void expectHitOnce(const Cluster& cluster, const FaultCase& one, const std::string& when);

inline std::string nameOfCase(const ::testing::TestParamInfo<FaultCase>& one) {
    return one.param.name;
}

}  // namespace chaos::fake
