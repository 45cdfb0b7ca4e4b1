// Decides whether the visitors of a new release fare worse than those of the old release.
//
// The method is a sequential likelihood-ratio test of which release the affected visitors had. If
// the new release's visitors are affected at most 1.5 times as often, the chance that faresWorse()
// ever returns true is at most 0.1 %, however often it is called. Faults of both releases cancel
// out.
#pragma once

#include <cstdint>

namespace plan {

inline constexpr double kEnoughEvidence = 1000;

// Returns the likelihood ratio. Above 1, the counts fit a bad release better than a good one.
// `percent` is the share of visitors that get the new release, from 1 to 99.
double evidenceOfHarm(int64_t affectedNew, int64_t affectedOld, int64_t percent);

bool faresWorse(int64_t affectedNew, int64_t affectedOld, int64_t percent);

}  // namespace plan
