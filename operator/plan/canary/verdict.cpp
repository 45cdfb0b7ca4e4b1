#include "plan/canary/verdict.h"

#include <array>
#include <cmath>

namespace plan {

double evidenceOfHarm(int64_t affectedNew, int64_t affectedOld, int64_t percent) {
    constexpr double kTolerated = 1.5;
    // The hypotheses for a bad release: it harms visitors 4, 16 or 256 times as often as the old.
    constexpr std::array kAlternatives{4.0, 16.0, 256.0};
    const double share = static_cast<double>(percent) / 100;
    const auto overall = [&](double ratio) { return ratio * share + 1 - share; };
    double evidence = 0;
    for (const double ratio : kAlternatives) {
        // Logarithms are used, because each factor alone could overflow. An infinite result still
        // compares correctly.
        evidence += std::exp(static_cast<double>(affectedNew) * std::log(ratio / kTolerated) +
                             static_cast<double>(affectedNew + affectedOld) *
                                 std::log(overall(kTolerated) / overall(ratio)));
    }
    return evidence / static_cast<double>(kAlternatives.size());
}

bool faresWorse(int64_t affectedNew, int64_t affectedOld, int64_t percent) {
    return evidenceOfHarm(affectedNew, affectedOld, percent) >= kEnoughEvidence;
}

}  // namespace plan
