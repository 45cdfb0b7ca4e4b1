#include "chaos/report/statistics.h"

#include <algorithm>
#include <cmath>

#include "chaos/verdict/expectations.h"

namespace chaos::report {
namespace {

// Fewer say nothing about a change.
constexpr int64_t kEnoughRuns = 5;
constexpr double kChance = 0.05;
// More are not remembered: so that sums of them are numbers too.
constexpr int64_t kMostRuns = 1'000'000'000;

// Probability of at most `most` successes in `trials` with chance `p`.
double binomialUpTo(int64_t most, int64_t trials, double p) {
    double sum = 0;
    for (int64_t k = 0; k <= most; ++k) {
        auto n = static_cast<double>(trials);
        auto x = static_cast<double>(k);
        double ways = std::lgamma(n + 1) - std::lgamma(x + 1) - std::lgamma(n - x + 1);
        sum += std::exp(ways + x * std::log(p) + (n - x) * std::log1p(-p));
    }
    return sum;
}

}  // namespace

double failureBound(int64_t failures, int64_t runs, double confidence) {
    if (failures >= runs) {
        return 1;
    }
    double low = 0;
    double high = 1;
    for (int i = 0; i < 60; ++i) {
        double middle = (low + high) / 2;
        (binomialUpTo(failures, runs, middle) > 1 - confidence ? low : high) = middle;
    }
    return high;
}

int64_t quantile(const std::vector<int64_t>& sorted, double share) {
    if (sorted.empty()) {
        return 0;
    }
    auto rank = std::ceil(share * static_cast<double>(sorted.size()));
    auto index = static_cast<size_t>(std::max(1.0, rank)) - 1;
    return sorted[std::min(index, sorted.size() - 1)];
}

std::optional<run::Span> recoveryOf(const run::Status& status) {
    if (!status.measurements) {
        return std::nullopt;
    }
    const auto [measure, most] = verdict::recovery(*status.measurements);
    return most ? std::optional(run::Span{status.measurements->atLeast(measure, *most), *most})
                : std::nullopt;
}

std::vector<RunResult> resultsOf(const std::vector<base::Json>& runs) {
    std::vector<RunResult> out;
    for (const auto& one : runs) {
        const auto status = api::statusIn<run::Status>(one);
        out.push_back({&one, status.verdict, status.completedAt.value_or(base::WallTime()),
                       recoveryOf(status)});
    }
    return out;
}

Statistics statistics(const std::vector<base::Json>& runs) {
    return statisticsOf(resultsOf(runs));
}

Statistics statisticsOf(const std::vector<RunResult>& results) {
    Statistics out;
    std::vector<int64_t> recoveries;
    for (const auto& one : results) {
        if (!one.verdict || base::boolAt(*one.object, "/spec/withoutFault") == true) {
            continue;
        }
        if (one.verdict == run::Verdict::Inconclusive) {
            ++out.inconclusive;
            continue;
        }
        ++out.judged;
        out.resilient += one.verdict == run::Verdict::Resilient ? 1 : 0;
        if (one.recovery && one.recovery->atLeast == one.recovery->atMost) {
            recoveries.push_back(one.recovery->atMost);
        }
    }
    std::sort(recoveries.begin(), recoveries.end());
    out.recovered = static_cast<int64_t>(recoveries.size());
    out.p50Milliseconds = quantile(recoveries, 0.5);
    out.p95Milliseconds = quantile(recoveries, 0.95);
    out.maxMilliseconds = quantile(recoveries, 1);
    out.failureBoundPermille = static_cast<int64_t>(
        std::ceil(1000 * failureBound(out.judged - out.resilient, out.judged)));
    return out;
}

Statistics withConsistentCounts(Statistics stored) {
    stored.judged = std::clamp<int64_t>(stored.judged, 0, kMostRuns);
    stored.resilient = std::clamp<int64_t>(stored.resilient, 0, stored.judged);
    return stored;
}

double fisher(int64_t failuresBefore, int64_t runsBefore, int64_t failuresNow, int64_t runsNow) {
    auto choose = [](int64_t n, int64_t k) {
        return std::lgamma(static_cast<double>(n) + 1) - std::lgamma(static_cast<double>(k) + 1) -
               std::lgamma(static_cast<double>(n - k) + 1);
    };
    auto failures = failuresBefore + failuresNow;
    double sum = 0;
    for (auto k = failuresNow; k <= std::min(failures, runsNow); ++k) {
        if (failures - k <= runsBefore) {
            sum += std::exp(choose(runsNow, k) + choose(runsBefore, failures - k) -
                            choose(runsNow + runsBefore, failures));
        }
    }
    return std::min(1.0, sum);
}

Regression compare(const Statistics& accepted, const Statistics& now) {
    auto failed = [](const Statistics& set) { return set.judged - set.resilient; };
    auto share = [&](const Statistics& set) {
        return std::to_string(failed(set)) + " of " + std::to_string(set.judged);
    };
    auto numbers =
        share(now) + " runs were not Resilient, " + share(accepted) +
        " in the baseline; the median recovery took " + std::to_string(now.p50Milliseconds) +
        " ms, and " + std::to_string(accepted.p50Milliseconds) +
        " ms in the baseline (95th percentile " + std::to_string(accepted.p95Milliseconds) + ")";
    if (std::min(accepted.judged, now.judged) < kEnoughRuns) {
        return {Trend::Unknown, "at least " + std::to_string(kEnoughRuns) +
                                    " judged runs are needed on both sides: " + numbers};
    }
    bool timed = std::min(accepted.recovered, now.recovered) >= kEnoughRuns;
    bool worse = fisher(failed(accepted), accepted.judged, failed(now), now.judged) <= kChance ||
                 (timed && now.p50Milliseconds > accepted.p95Milliseconds);
    bool better = fisher(failed(now), now.judged, failed(accepted), accepted.judged) <= kChance ||
                  (timed && accepted.p50Milliseconds > now.p95Milliseconds);
    return {worse ? Trend::Worse : (better ? Trend::Better : Trend::Same), numbers};
}

}  // namespace chaos::report
