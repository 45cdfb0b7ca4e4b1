// Converts the result of a region drill to a report document for chaos/report.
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
    // When each record was acknowledged, in milliseconds from the start. The first map is for the
    // original primary region.
    std::array<std::map<int64_t, int64_t>, 2> acknowledged = {};
    // The pairs of region and record that were read back at the end. Empty if reading failed.
    std::optional<std::set<std::pair<int64_t, int64_t>>> stored = {};
    std::vector<std::pair<base::WallTime, std::string>> timeline = {};
    std::string failure = {};  // why a handover did not finish
    std::string problem = {};  // why the test writes prove nothing
    // the number of shard clusters; a record's cluster is its number modulo this
    int64_t clusters = 1;
};

base::Json drillReport(const Drill& drill);

}  // namespace cli::regions
