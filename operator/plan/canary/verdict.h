// Decides whether the visitors of a new release fare worse than those of the old release.
//
// A sequential likelihood-ratio test compares how many visitors of each release were affected, for
// example by errors. A release is good if it affects visitors at most 1.5 times as often as the old
// one. The chance that faresWorse() ever returns true for a good release is at most 0.1 %, however
// often it is called. A fault that hits both releases alike does not count against the new one.
#pragma once

#include <cstdint>

namespace plan {

inline constexpr double kEnoughEvidence = 1000;

// Returns the likelihood ratio. Above 1, the counts fit a bad release better than a good one.
// `percent` is the share of visitors that get the new release, from 1 to 99.
double evidenceOfHarm(int64_t affectedNew, int64_t affectedOld, int64_t percent);

bool faresWorse(int64_t affectedNew, int64_t affectedOld, int64_t percent);

}  // namespace plan
