// A latency histogram in bounded memory. It has sixteen buckets for each doubling of the value, so
// any quantile is accurate within 6.25 %, from 1 µs to over an hour. A quantile is the upper edge
// of its bucket, and so never understates the latency.
#pragma once

#include <chrono>
#include <cstdint>
#include <map>

namespace chaos::probe {

class Histogram {
  public:
    using Micros = std::chrono::microseconds;

    void add(Micros value, int64_t count = 1);
    void merge(const Histogram& other);

    int64_t count() const { return count_; }
    // Returns the quantile for `share` in (0, 1], such as 0.99, rounded up to its bucket's upper
    // edge. Returns 0 if the histogram is empty.
    Micros quantile(double share) const;

    // Returns the counts of the non-empty buckets, by bucket index.
    const std::map<int, int64_t>& buckets() const { return buckets_; }
    // Adds `count` values to bucket `index`. Returns false and adds nothing if either is invalid.
    bool addBucket(int index, int64_t count);

    bool operator==(const Histogram&) const = default;

    static int bucketOf(Micros value);
    // The largest value that falls into the bucket.
    static Micros upperEdge(int index);

  private:
    std::map<int, int64_t> buckets_;
    int64_t count_ = 0;
};

}  // namespace chaos::probe
