// Whether the visitors of a new release fare worse than the others.
//
//   if (plan::faresWorse(newFailed, oldFailed, 25)) { ... withdraw ... }
//
// A sequential likelihood-ratio test of the side on which the affected visitors are. If those of the
// new release are affected at most 1.5 times as often, the chance that it is ever true is at most
// 0.1 %, however often it is asked. Trouble that hits both sides cancels out.
// Thread safety: pure functions.
#pragma once

#include <cstdint>

namespace plan {

inline constexpr double kEnoughEvidence = 1000;

// The likelihood ratio: above 1, the counts fit a bad release better than a good one.
// `percent`: the share of visitors that get the new release, 1 to 99.
double evidenceOfHarm(int64_t affectedNew, int64_t affectedOld, int64_t percent);

bool faresWorse(int64_t affectedNew, int64_t affectedOld, int64_t percent);

}  // namespace plan
