// The results of a suite: one row for each experiment, and their totals.
//
//   card.rows.push_back(suite::rowOfRun(experiment, run));
//   return suite::verdictOf(card) == suite::Outcome::Resilient ? kOk : kFailed;
//
// Thread safety: plain values, pure functions.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "base/json.h"
#include "chaos/report/findings.h"
#include "cli/chaos/suite/derive.h"

namespace cli::suite {

// The verdicts of a run, and Skipped where none started or the controller refused it.
enum class Outcome { Resilient, Degraded, Failed, Inconclusive, Skipped };
const char* nameOf(Outcome outcome);

// Acknowledged records that were missing after the fault.
struct Loss {
    bool tested = false;
    std::optional<int64_t> count = {};  // empty although tested: they could not be read back
};

struct Row {
    std::string name;
    std::string action;
    Outcome outcome = Outcome::Skipped;
    std::string reason;  // CamelCase
    std::vector<std::string> details;
    std::string run = {};  // the ChaosRun; empty if there is none
    std::vector<std::string> targets = {};
    std::optional<int64_t> outageMilliseconds = {};  // from the first failed request to the last
    std::optional<int64_t> writeGapMilliseconds =
        {};  // the longest between two acknowledged writes
    Loss lostWrites = {};
    Loss lostMessages = {};
    std::string warning = {};                  // of the run's report; empty if it has none
    std::optional<double> failedSeconds = {};  // the failed requests, in seconds of the steady load
    std::optional<double> errorBudgetPercent = {};
    base::Json loadStep = nullptr;  // as in the run's measurements
    std::string release = {};       // that the run judged; empty if it noted none
    std::vector<chaos::run::Finding> findings = {};
    std::vector<std::string> caveats = {};  // the parts of `warning`
    bool mayHaveMissed = false;             // nothing shows that the load met the fault
    int64_t p99Microseconds = 0;            // the higher one of before and during the fault
};

// A weakness that the suite could not look for.
struct BlindSpot {
    std::string weakness;
    std::string needs;  // what would let it
};

struct Scorecard {
    std::string namespace_;
    std::string app;
    std::string startedAt;
    std::vector<Row> rows = {};
    std::string stopped = {};  // why the suite ended early; empty if it did not
    std::vector<BlindSpot> blindSpots = {};
};

struct Totals {
    int64_t held = 0;
    int64_t broken = 0;  // Degraded or Failed
    int64_t inconclusive = 0;
    int64_t skipped = 0;
    std::optional<int64_t> outageMilliseconds;
    Loss lostWrites;
    Loss lostMessages;
};

Row skippedRow(const Experiment& experiment, const Skip& skip);
// `run`: the finished ChaosRun.
Row rowOfRun(const Experiment& experiment, const base::Json& run);

// Adds to each row its share of the error budget of 30 days, if the ScalableApp has a target.
void chargeErrorBudget(const base::Json& app, Scorecard& card);

Totals totalsOf(const Scorecard& card);

// The findings of all rows, each reason once, the worst first.
std::vector<chaos::report::SharedFinding> fixesOf(const Scorecard& card);

// Why no further experiment may start after this finished ChaosRun. Empty if one may.
std::string whyStopAfter(const base::Json& run);

// The worst verdict of a run. Never Resilient if nothing ran or the suite ended early.
Outcome verdictOf(const Scorecard& card);

}  // namespace cli::suite
