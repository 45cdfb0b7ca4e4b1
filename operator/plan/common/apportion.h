// Splits a number of pods over zones by weight.
//
//   plan::shares(6, {100, 100, 50});    // {2, 3, 1}: they add up to 6
//
// Each zone gets one pod first, and the rest are assigned one by one with Webster's method. One
// more pod changes only one zone's share, so scaling never moves pods between zones.
#pragma once

#include <cstdint>
#include <vector>

namespace plan {

// Returns the number of pods for each zone. A zone of weight 0 gets none. With fewer pods than
// zones, the zones with the highest weights get them.
std::vector<int64_t> shares(int64_t count, const std::vector<int64_t>& weights);

}  // namespace plan
