#include "chaos/verdict/verdict.h"

#include <algorithm>

#include "chaos/faults/fault.h"
#include "chaos/model/measure.h"
#include "chaos/model/window.h"
#include "chaos/verdict/expectations.h"
#include "chaos/verdict/recovery.h"

namespace chaos::verdict {
namespace {

using run::PhaseMeasure;
using std::to_string;

constexpr int64_t kUsualPerBlind = 4;
constexpr const char* kProbeBlind = "ProbeBlind";

std::string seenOf(int64_t seconds, int64_t missing) {
    return "saw " + to_string(seconds) + " of " + to_string(seconds + missing) + " seconds";
}

std::string seenOf(const PhaseMeasure& phase, const char* name) {
    return "the probe " + seenOf(phase.seconds, phase.missingSeconds) + " " + name + " the fault";
}

std::optional<Gate> blindGate(const run::Status& status) {
    if (!status.clockProblem.empty()) {
        return Gate{"ClockSkew", status.clockProblem};
    }
    if (!status.probeProblem.empty()) {
        return Gate{"ProbeFailed", "the probe's log is incomplete: " + status.probeProblem};
    }
    const auto& all = *status.measurements;
    for (const auto& [name, phase] :
         {std::pair<const char*, const PhaseMeasure&>("before", all.before),
          {"during", all.during},
          {"after", all.after}}) {
        // There is no "after" where the tier never became whole.
        if (&phase == &all.after && !all.wholeAfterDeleteMilliseconds) {
            continue;
        }
        if (&phase == &all.after && phase.seconds + phase.missingSeconds == 0) {
            auto gap = run::unwatched(status);
            return Gate{kProbeBlind,
                        "the run ended before any request after the recovery was measured: raise "
                        "spec.safety.abortAfterSeconds" +
                            (gap.empty() ? "" : "; " + gap)};
        }
        // What was usual before the fault shows in most of its seconds.
        bool unusual =
            &phase == &all.before && phase.missingSeconds > phase.seconds / kUsualPerBlind;
        if (unusual || phase.seconds == 0) {
            return Gate{kProbeBlind, seenOf(phase, name)};
        }
    }
    return std::nullopt;
}

// What was not seen of the fault and of the time after it; empty: nothing.
std::string unseen(const run::Measurements& all) {
    for (const auto& [name, phase] :
         {std::pair<const char*, const PhaseMeasure&>("during", all.during),
          {"after", all.after}}) {
        if (phase.missingSeconds > 0) {
            return seenOf(phase, name);
        }
    }
    for (const auto& [what, ledger] :
         {std::pair<const char*, const std::optional<run::LedgerMeasure>&>("writes", all.writes),
          {"messages", all.messages}}) {
        if (ledger && ledger->missingSeconds > 0) {
            return std::string("the ledger of ") + what + " " +
                   seenOf(ledger->secondsBefore + ledger->seconds, ledger->missingSeconds);
        }
    }
    return "";
}

// From the first second that was unseen or had an error to the last. If the series does not place
// all of them, as with those of a load step, they may lie at both ends of the run.
int64_t longestPossibleErrorSeconds(const run::Status& status) {
    using namespace std::chrono_literals;
    const auto& all = *status.measurements;
    const auto missing = all.during.missingSeconds + all.after.missingSeconds;
    const auto whole = all.during.seconds + all.after.seconds + missing;
    const auto& series = status.series;
    if (!series || !series->startedAt || series->stepSeconds != 1 || !status.intentAt ||
        !status.observedUntil) {
        return whole;
    }
    std::vector<int64_t> suspects;
    int64_t blind = 0;
    int64_t failed = 0;
    for (size_t i = 0; i < std::min(series->sent.size(), series->failed.size()); ++i) {
        const auto second = static_cast<int64_t>(i);
        const auto start = *series->startedAt + std::chrono::seconds(second);
        const bool judged = start > *status.intentAt - run::kClocksApart - 1s &&
                            start + 1s <= *status.observedUntil;
        if (judged && (series->sent[i] < 0 || series->failed[i] > 0)) {
            suspects.push_back(second);
            blind += series->sent[i] < 0 ? 1 : 0;
            failed += series->failed[i];
        }
    }
    const bool placed =
        !suspects.empty() && blind >= missing && failed >= all.during.failed + all.after.failed;
    return placed ? suspects.back() - suspects.front() + 1 : whole;
}

// As if all that nobody saw had been well, or an outage from the first of these seconds to the last.
run::Measurements imagined(const run::Status& status, int64_t requestsPerSecond, bool well) {
    auto all = *status.measurements;
    auto outage = [&](int64_t gap, int64_t missing) {
        return well || missing == 0 ? gap : 2 * gap + missing * 1000;
    };
    for (auto* phase : {&all.during, &all.after}) {
        auto more = phase->missingSeconds * requestsPerSecond;
        phase->requests += more;
        phase->failed += well ? 0 : more;
        phase->errors[probe::name(probe::Outcome::Timeout)] += well ? 0 : more;
        phase->longestGapMilliseconds =
            outage(phase->longestGapMilliseconds, phase->missingSeconds);
    }
    const auto unseen = all.during.missingSeconds + all.after.missingSeconds;
    if (all.errors && !well && unseen > 0) {
        auto& errors = *all.errors;
        errors.lastedMilliseconds = 1000 * longestPossibleErrorSeconds(status);
        // The unseen seconds may all lie within the worst five.
        errors.peakRequests = probes::kPeak.count() * requestsPerSecond;
        errors.peakFailed =
            std::min(errors.peakRequests, errors.peakFailed + unseen * requestsPerSecond);
    }
    for (auto& journey : all.journeys) {
        if (!well && unseen > 0) {
            journey.finished += unseen * requestsPerSecond;
            journey.failed += unseen * requestsPerSecond;
            journey.errorSeconds = longestPossibleErrorSeconds(status);
        }
    }
    for (auto* ledger : {&all.writes, &all.messages}) {
        if (*ledger) {
            (*ledger)->longestGapMilliseconds =
                outage((*ledger)->longestGapMilliseconds, (*ledger)->missingSeconds);
        }
    }
    return all;
}

// Of a ledger whose word is asked for. `rate`: of the records that it was to write.
std::optional<Gate> ledgerGate(const std::optional<run::LedgerMeasure>& ledger, int64_t rate,
                               const std::string& what) {
    if (!ledger || ledger->seconds == 0) {
        return Gate{kProbeBlind, "the ledger of " + what + " saw nothing of the fault"};
    }
    auto asked = rate * ledger->secondsBefore;
    if (ledger->acknowledgedBefore == 0 || static_cast<double>(ledger->acknowledgedBefore) <
                                               kMinimumRateShare * static_cast<double>(asked)) {
        return Gate{"TooLittleTraffic",
                    to_string(ledger->acknowledgedBefore) + " " + what + " were acknowledged in " +
                        to_string(ledger->secondsBefore) + " s before the fault, of " +
                        to_string(asked) + " asked for"};
    }
    return std::nullopt;
}

std::optional<Gate> ledgerGates(const api::ChaosExperimentSpec& spec, const run::Status& status) {
    const auto& all = *status.measurements;
    std::optional<Gate> gate;
    if (asksWriteOutage(spec) || asksLostWrites(spec)) {
        gate = ledgerGate(all.writes, spec.load.writesPerSecond.value_or(0), "writes");
    }
    if (!gate && asksQueue(spec)) {
        gate = ledgerGate(all.messages, spec.load.messagesPerSecond.value_or(0), "messages");
    }
    return gate;
}

Judgement inconclusive(const Gate& gate) {
    return {run::Verdict::Inconclusive, gate.reason, {gate.message}, {Grade::Unknown}};
}

Judgement grade(const std::vector<Assertion>& assertions) {
    Judgement out{run::Verdict::Resilient, "AllHold", {}};
    auto worst = Grade::Holds;
    const Assertion* unknown = nullptr;
    const Assertion* deciding = nullptr;
    for (const auto& assertion : assertions) {
        if (assertion.grade == Grade::Unknown) {
            unknown = unknown == nullptr ? &assertion : unknown;
        } else if (assertion.grade > worst) {
            worst = assertion.grade;
            deciding = &assertion;
        }
    }
    // What is broken is, whatever else nobody saw.
    if (unknown != nullptr && worst != Grade::Broken) {
        out.verdict = run::Verdict::Inconclusive;
        deciding = unknown;
    } else if (worst != Grade::Holds) {
        out.verdict = worst == Grade::Narrowly ? run::Verdict::Degraded : run::Verdict::Failed;
    }
    // Conditions and events quote only the first reason.
    if (deciding != nullptr) {
        out.reason = deciding->reason;
        out.add(deciding->grade, deciding->message);
    }
    for (const auto& assertion : assertions) {
        if (deciding == nullptr || assertion.message != deciding->message) {
            out.add(assertion.grade, assertion.message);
        }
    }
    return out;
}

Judgement gradeAll(const api::ChaosExperimentSpec& spec, const run::Status& status) {
    // The first broken one gives the run its reason, and nothing is more urgent than a broken site.
    auto assertions = judgeRecovery({spec, status});
    for (auto& closing : judgeClosingCheck({spec, status})) {
        assertions.push_back(std::move(closing));
    }
    for (const auto& expectation : expectations()) {
        if (expectation.asked(spec)) {
            auto more = expectation.judge({spec, status});
            assertions.insert(assertions.end(), more.begin(), more.end());
        }
    }
    const auto* fault = faults::named(spec.fault.type);
    if (const auto broken = fault == nullptr ? std::nullopt : fault->broken(status)) {
        assertions.push_back({Grade::Broken, broken->reason, broken->message});
    }
    auto whole = wholeAgain(status);
    if (whole.grade != Grade::Holds || !asksRedundancy(spec)) {
        assertions.push_back(std::move(whole));
    }
    return grade(assertions);
}

}  // namespace

std::optional<Gate> trafficGate(const api::ChaosExperimentSpec& spec, const PhaseMeasure& before) {
    if (before.requests < kMinimumRequests) {
        return Gate{"TooLittleTraffic", to_string(before.requests) +
                                            " requests before the fault, at least " +
                                            to_string(kMinimumRequests) + " are needed"};
    }
    auto asked = spec.load.requestsPerSecond * before.seconds;
    if (static_cast<double>(before.requests) < kMinimumRateShare * static_cast<double>(asked)) {
        return Gate{"TooLittleTraffic", to_string(before.requests) + " requests in " +
                                            to_string(before.seconds) + " s before the fault, of " +
                                            to_string(asked) + " asked for"};
    }
    return std::nullopt;
}

Judgement judge(const api::ChaosExperimentSpec& spec, const run::Status& status,
                const std::string& unproved) {
    if (!asksAnything(spec)) {
        return inconclusive({"NothingExpected", "spec.expectations is empty"});
    }
    if (!status.measurements) {
        return inconclusive({"NothingMeasured", "nothing was measured"});
    }
    if (!unproved.empty()) {
        return inconclusive({"TargetMissed", unproved});
    }
    // Also when only redundancy was asked for: without traffic, a recovery means little.
    if (auto gate = blindGate(status)) {
        return inconclusive(*gate);
    }
    if (auto gate = trafficGate(spec, status.measurements->before)) {
        return inconclusive(*gate);
    }
    if (auto gate = ledgerGates(spec, status)) {
        return inconclusive(*gate);
    }
    auto out = gradeAll(spec, status);
    auto missed = unseen(*status.measurements);
    if (missed.empty()) {
        return out;
    }
    auto verdictIf = [&](bool well) {
        auto other = status;
        other.measurements = imagined(status, spec.load.requestsPerSecond, well);
        return gradeAll(spec, other).verdict;
    };
    if (verdictIf(true) != verdictIf(false)) {
        return inconclusive({kProbeBlind, missed + ", and the verdict depends on the rest"});
    }
    out.add(Grade::Holds, missed + ": whatever happened in the rest, the verdict is the same");
    return out;
}

bool asksAnything(const api::ChaosExperimentSpec& spec) {
    const auto& all = expectations();
    return !spec.load.closingChecks.empty() ||
           std::any_of(all.begin(), all.end(), [&](const auto& one) { return one.asked(spec); });
}

}  // namespace chaos::verdict
