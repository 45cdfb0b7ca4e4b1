#include "plan/canary/verdict.h"

#include <gtest/gtest.h>

#include <random>

namespace verdict_test {
namespace {

TEST(CanaryVerdict, NeedsMoreFailuresTheMoreTheOldReleaseHas) {
    for (const auto& [old, enough] :
         {std::pair{0, 8}, std::pair{3, 14}, {10, 23}, {30, 40}, {100, 97}}) {
        EXPECT_FALSE(plan::faresWorse(enough - 1, old, 25)) << old;
        EXPECT_TRUE(plan::faresWorse(enough, old, 25)) << old;
    }
}

TEST(CanaryVerdict, HoldsForNoVisitorsAndForBillions) {
    EXPECT_FALSE(plan::faresWorse(0, 0, 1));
    EXPECT_FALSE(plan::faresWorse(0, 5'000'000'000, 50));
    EXPECT_FALSE(plan::faresWorse(1'000'000'000, 3'000'000'000, 25));
    EXPECT_TRUE(plan::faresWorse(3'000'000'000, 3'000'000'000, 25));
}

// Of `runs` tests that are judged after each of 300 failures, of which the new release has `ratio`
// times its share.
int withdrawals(int runs, int64_t percent, double ratio) {
    std::mt19937_64 random(49);
    const double weight = ratio * static_cast<double>(percent);
    std::bernoulli_distribution isNew(weight / (weight + 100 - static_cast<double>(percent)));
    int out = 0;
    for (int run = 0; run < runs; ++run) {
        int64_t ofNew = 0;
        for (int64_t failures = 1; failures <= 300; ++failures) {
            ofNew += isNew(random) ? 1 : 0;
            if (plan::faresWorse(ofNew, failures - ofNew, percent)) {
                ++out;
                break;
            }
        }
    }
    return out;
}

TEST(CanaryVerdict, RarelyWithdrawsAGoodReleaseAndAlwaysABadOne) {
    for (const int64_t percent : {5, 25, 50}) {
        EXPECT_LE(withdrawals(2000, percent, 1), 1) << percent;
        // The bound of 0.1 % allows 2 on average.
        EXPECT_LE(withdrawals(2000, percent, 1.5), 6) << percent;
        EXPECT_EQ(withdrawals(200, percent, 10), 200) << percent;
    }
}

}  // namespace
}  // namespace verdict_test
