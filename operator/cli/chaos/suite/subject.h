// The application under test: its groups of redundant pods, and where those pods run.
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

// A group of pods that can replace each other: a stateless tier, or one replicated set.
struct Group {
    std::string name;             // the prefix of experiment names, such as "web" or "cluster-1"
    std::string tier;             // the value for an experiment's `spec.target.tier`
    std::optional<int64_t> size;  // the minimum pod count; empty if not in `status.sets` yet
    std::string remedy;           // how to get a second pod
    int64_t startupSeconds = 0;   // how long a new pod may take to serve
    bool hasPrimary = false;
    int64_t cluster = 0;  // the cluster's number in a sharded database
    std::optional<api::Worker> httpWorker = {};
};

struct Subject {
    api::ScalableApp app;
    std::vector<Group> groups;  // in the order of the request path
    std::vector<chaos::topology::Pod> pods;
    bool acceptsTestWrites = false;
};

// Builds the Subject from a ScalableApp as the API server returns it, and fails if the spec is not
// valid. `pods` may be empty, and their zones may be unknown.
base::Result<Subject> subjectOf(const base::Json& object, std::vector<chaos::topology::Pod> pods);

// Returns the sorted zones that have web pods but not the only pod of any group. Returns none if
// the zone of such a single pod is not known.
std::vector<std::string> zonesWithoutSinglePods(const Subject& subject);

}  // namespace cli::suite
