// Detects a cache stampede, in which many requests rebuild the same cache entry at once. It looks
// at the requests of one step of a journey (a simulated visit).
//
// The sign is several slow requests in a row that finish after a later request, which found the
// cache already filled. Two similar cases do not match. Requests that wait for one shared rebuild
// all finish together. Slow requests to a stalled pod alternate with fast ones to other pods.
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
    // Records the end of request `number`. Returns true if it looks like part of a stampede: it and
    // the four requests before it were slow, and a later request succeeded at least 1.2 s ago.
    bool finished(int64_t number, bool succeeded, Micros took, Micros now);

  private:
    int64_t next_ = 0;
    std::deque<std::pair<Micros, int64_t>> recent_;  // (end time, number) of the latest successes
    int64_t overtaker_ = -1;  // the highest number of a request that succeeded at least 1.2 s ago
    std::deque<std::pair<Micros, int64_t>> quickByEnd_;
    std::set<int64_t> quick_;  // the request numbers in `quickByEnd_`, for lookup
};

}  // namespace chaos::probe
