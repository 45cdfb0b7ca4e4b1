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

// A zone of weight 0 gets no pod. With fewer pods than zones, the heaviest zones get them.
std::vector<int64_t> shares(int64_t count, const std::vector<int64_t>& weights);

}  // namespace plan
