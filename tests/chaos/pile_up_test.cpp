// What tells a stampede from other slow requests.
#include "chaos/probe/pile_up.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <functional>
#include <vector>

namespace pile_up_test {
namespace {

using namespace std::chrono_literals;
using std::chrono::milliseconds;

// Twenty requests a second for six seconds. `took`: by the start of a request.
int64_t piledUp(const std::function<milliseconds(milliseconds)>& took) {
    chaos::probe::PileUp pileUp;
    std::vector<std::pair<milliseconds, int64_t>> ends;
    for (auto start = 0ms; start < 6s; start += 50ms) {
        ends.emplace_back(start + took(start), pileUp.begun());
    }
    std::ranges::sort(ends);
    return std::ranges::count_if(ends, [&](const auto& end) {
        return pileUp.finished(end.second, true, end.first - end.second * 50ms, end.first);
    });
}

bool findsCacheEmpty(milliseconds start) {
    return start >= 1s && start < 2s;
}

TEST(PileUp, CountsVisitorsWhoEachRebuildAnEntry) {
    EXPECT_GE(piledUp([](milliseconds start) {
                  return findsCacheEmpty(start) ? 1000ms + 2 * (start - 1s) : 2ms;
              }),
              5);
}

TEST(PileUp, CountsNobodyWhoWaitsForOneRebuild) {
    EXPECT_EQ(piledUp([](milliseconds start) { return findsCacheEmpty(start) ? 1000ms : 2ms; }), 0)
        << "they poll once a second";
    EXPECT_EQ(
        piledUp([](milliseconds start) { return findsCacheEmpty(start) ? 2000ms - start : 2ms; }),
        0);
}

TEST(PileUp, CountsNeitherAStalledPodNorAPageThatIsAlwaysSlow) {
    EXPECT_EQ(piledUp([](milliseconds start) {
                  return findsCacheEmpty(start) && start % 100ms == 0ms ? 2000ms : 2ms;
              }),
              0);
    EXPECT_EQ(piledUp([](milliseconds) { return 1000ms; }), 0);
}

}  // namespace
}  // namespace pile_up_test
