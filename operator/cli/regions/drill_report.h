// Converts the result of a region drill (a test switch of the primary region) into a chaos report.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "base/clock.h"
#include "base/json.h"

namespace cli::regions {

struct Drill {
    std::string namespace_;
    std::string app;
    base::WallTime startedAt;
    // For each region, maps a test row's number to the time when its write was acknowledged, in
    // milliseconds from the start. The original primary region comes first.
    std::array<std::map<int64_t, int64_t>, 2> acknowledged = {};
    // The (region, row number) pairs that the database had at the end. Unset if reading failed.
    std::optional<std::set<std::pair<int64_t, int64_t>>> stored = {};
    std::vector<std::pair<base::WallTime, std::string>> timeline = {};
    std::string failure = {};  // why a switch of the primary region did not finish
    std::string problem = {};  // why the test is inconclusive, if it is
    // The number of PostgreSQL clusters. Test row N is written to cluster N % clusters.
    int64_t clusters = 1;
};

base::Json drillReport(const Drill& drill);

}  // namespace cli::regions
