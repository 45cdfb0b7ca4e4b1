// The application under test, reduced to what a suite needs: its groups of redundant pods, and
// where those pods run.
//
//   auto subject = suite::subjectOf(app, pods);     // error: the spec is not valid
//   for (const auto& group : subject->groups) { ... group.size ... }
//
// Thread safety: plain values, pure functions.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "api/scalable_app.h"
#include "base/json.h"
#include "base/result.h"
#include "chaos/topology/topology.h"

namespace cli::suite {

// Pods that stand in for each other: a stateless tier, or one replicated set.
struct Group {
    std::string name;             // "web", "database", "cluster-1"; experiment names begin with it
    std::string tier;             // as in `spec.target.tier`
    std::optional<int64_t> size;  // the fewest pods it runs; empty: not in `status.sets` yet
    std::string remedy;           // how to get a second pod
    int64_t startupSeconds = 0;   // how long a new pod may take to serve
    bool hasPrimary = false;
    int64_t cluster = 0;  // of a sharded database
    std::optional<api::Worker> httpWorker = {};
};

struct Subject {
    api::ScalableApp app;
    std::vector<Group> groups;  // in the order of the request path
    std::vector<chaos::topology::Pod> pods;
    bool acceptsTestWrites = false;
};

// `object`: the ScalableApp as the API server returns it. `pods` may be empty, and their zones unknown.
base::Result<Subject> subjectOf(const base::Json& object, std::vector<chaos::topology::Pod> pods);

// The zones in which a fault hits web pods, but not the only pod of any group. Sorted by name.
// Empty if the zone of such a pod is not known.
std::vector<std::string> zonesWithoutSinglePods(const Subject& subject);

}  // namespace cli::suite
