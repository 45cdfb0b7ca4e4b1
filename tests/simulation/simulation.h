// One simulated run: users who change a cluster, one or two operator processes and a faulty
// network, all drawn from the seed. The faults then stop, and the final checks run.
//
// These invariants must hold in every run:
// - A key is never reconciled twice at once, nor before the cache shows its own writes.
// - A write is applied only if its sender holds the lease at that moment.
// - A delete removes only the intended object, identified by its UID.
// - Handlers receive an object's versions in order.
// - After the faults end, the cluster converges to what the parents specify.
// - Nothing is written after that, even if every watch restarts.
// - Every store matches the server, whether it was filled by watches or by a list.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "simulation/defect.h"

namespace simulation {

struct RunOptions {
    uint64_t seed = 0;
    Defect defect = Defect::None;
    bool traced = false;
};

struct RunResult {
    uint64_t seed = 0;
    std::vector<std::string> violations;
    std::vector<std::string> trace;
    uint64_t digest = 0;  // A hash of the run; identical runs have the same digest.
    // Statistics, with which a test can verify that faults occurred.
    size_t writes = 0;
    size_t terms = 0;     // How often the lease changed hands.
    size_t restarts = 0;  // How often a process restarted.
    size_t relists = 0;   // The lists after the first one of each store.
    double seconds = 0;   // The simulated duration.

    std::string story() const;
};

RunResult simulate(const RunOptions& options);

}  // namespace simulation
