// Distinguishes a cache stampede from other slow requests, for the requests of one step.
//
// If one request rebuilds a cache entry and the others wait for it, they all finish together. If
// each rebuilds it, the first result fills the cache, and later requests overtake the rest. A
// stalled pod's requests are overtaken too, but they alternate with fast requests to the other
// pods.
#pragma once

#include <chrono>
#include <cstdint>
#include <deque>
#include <set>
#include <utility>

namespace chaos::probe {

class PileUp {
  public:
    using Micros = std::chrono::microseconds;

    int64_t begun() { return next_++; }
    // True if the request was overtaken by over a second, and the four before it were slow as well.
    bool finished(int64_t number, bool succeeded, Micros took, Micros now);

  private:
    int64_t next_ = 0;
    std::deque<std::pair<Micros, int64_t>> recent_;  // successes within the margin, by their end
    int64_t overtaker_ = -1;  // the highest request number of older successes
    std::deque<std::pair<Micros, int64_t>> quickByEnd_;
    std::set<int64_t> quick_;  // the request numbers in `quickByEnd_`, for lookup
};

}  // namespace chaos::probe
