// The result of a drill, as a document of chaos/report.
//
//   std::cout << chaos::report::text(regions::drillReport(drill));
//
// Thread safety: pure function.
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
    // By region, the first being the primary one: when each record was acknowledged, in milliseconds
    // from the start.
    std::array<std::map<int64_t, int64_t>, 2> acknowledged = {};
    // Region and record, as read back at the end; empty: that failed.
    std::optional<std::set<std::pair<int64_t, int64_t>>> stored = {};
    std::vector<std::pair<base::WallTime, std::string>> timeline = {};
    std::string failure = {};  // why a handover did not finish
    std::string problem = {};  // why the ledger proves nothing
    int64_t clusters = 1;      // of shards. A record's number modulo this says which one has it
};

base::Json drillReport(const Drill& drill);

}  // namespace cli::regions
