// Tells a stampede from other slow requests, for the requests of one step.
//
// When one visitor rebuilds a cache entry and the others wait for it, they all finish together. When
// each of them rebuilds it, the first result fills the cache, and later requests overtake the rest. One
// stalled pod is overtaken too, but there the slow requests alternate with the other pods' quick ones.
//
//   const auto number = pileUp.begun();
//   if (pileUp.finished(number, succeeded, took, now)) { ... }
//
// Thread safety: none; one thread owns it.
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
    int64_t overtaker_ = -1;                         // the highest number of the earlier successes
    std::deque<std::pair<Micros, int64_t>> quickByEnd_;
    std::set<int64_t> quick_;  // the same numbers
};

}  // namespace chaos::probe
