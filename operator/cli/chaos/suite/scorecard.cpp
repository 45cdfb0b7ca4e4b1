#include "cli/chaos/suite/scorecard.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <cstdlib>
#include <string_view>

#include "chaos/model/status.h"
#include "chaos/report/report.h"
#include "chaos/verdict/expectations.h"
#include "cli/load/load.h"

namespace cli::suite {
namespace {

// Whether `reason` means that the controller declined the fault, which counts as a skip. Any other
// Inconclusive run was allowed but proved nothing, so it must fail the suite.
bool isRefusal(std::string_view reason) {
    static constexpr std::array kRefusals{
        "NotAllowed",      "ProtectedNamespace", "FaultNotSupported", "TierNotSupported",
        "NoPowerDriver",   "NoTarget",           "BlastRadius",       "BelowMinimum",
        "NodeUnderFault",  "OthersAffected",     "OthersUnknown",     "NoDatabase",
        "NoQueue",         "NoAutoscaler",       "AnotherRunActive",  "Contradiction",
        "NothingExpected", "AbortTooEarly",      "TooManyWrites"};
    return std::ranges::find(kRefusals, reason) != kRefusals.end();
}

Outcome outcomeOf(const base::Json& run) {
    const auto verdict = base::textAt(run, "/status/verdict");
    for (const auto outcome : {Outcome::Resilient, Outcome::Degraded, Outcome::Failed}) {
        if (verdict == nameOf(outcome)) {
            return outcome;
        }
    }
    return isRefusal(base::textAt(run, "/status/reason")) ? Outcome::Skipped
                                                          : Outcome::Inconclusive;
}

Loss lossOf(const base::Json& run, const std::string& ledger, const std::string& rate) {
    const auto measured = "/status/measurements/" + ledger;
    // If the test writes or messages ran but left no measurements, the loss is unknown, not zero.
    const bool ran = base::at(run, "/status/intentAt") != nullptr &&
                     base::at(run, "/spec/load/" + rate) != nullptr;
    return {.tested = ran || base::at(run, measured) != nullptr,
            .count = base::intAt(run, measured + "/lost")};
}

void addLoss(const Loss& loss, Loss& total) {
    if (!loss.tested) {
        return;
    }
    if (!total.tested) {
        total = loss;
    } else if (total.count && loss.count) {
        *total.count += *loss.count;
    } else {
        total.count.reset();
    }
}

std::optional<double> failedSecondsOf(const base::Json& run) {
    const auto during = base::intAt(run, "/status/measurements/during/failed");
    const auto after = base::intAt(run, "/status/measurements/after/failed").value_or(0);
    const auto rate = base::intAt(run, "/spec/load/requestsPerSecond").value_or(0);
    if (!during || rate <= 0) {
        return std::nullopt;
    }
    return static_cast<double>(*during + after) / static_cast<double>(rate);
}

std::string loadStepText(const base::Json& step) {
    const auto number = [&](const char* field) { return base::intAt(step, field).value_or(0); };
    const auto served = std::to_string(number("/servedPerSecond")) + " of " +
                        std::to_string(number("/sentPerSecond")) +
                        " requests a second were served under the added load, and ";
    const auto after = number("/errorsAfterMilliseconds");
    if (after == 0) {
        return served + "none failed after it";
    }
    return served + "errors outlasted it by " +
           (base::boolAt(step, "/errorsEnded") == true ? "" : "at least ") +
           chaos::verdict::seconds(after);
}

}  // namespace

const char* nameOf(Outcome outcome) {
    static constexpr std::array kNames{"Resilient", "Degraded", "Failed", "Inconclusive",
                                       "Skipped"};
    return kNames.at(static_cast<size_t>(outcome));
}

Row skippedRow(const Experiment& experiment, const Skip& skip) {
    return {.name = experiment.name,
            .action = experiment.action,
            .outcome = Outcome::Skipped,
            .reason = skip.reason,
            .details = {skip.message}};
}

Row rowOfRun(const Experiment& experiment, const base::Json& run) {
    Row row{
        .name = experiment.name,
        .action = experiment.action,
        .outcome = outcomeOf(run),
        .reason = base::textAt(run, "/status/reason"),
        .details = {},
        .run = base::textAt(run, "/metadata/name"),
        .outageMilliseconds = base::intAt(run, "/status/measurements/errors/lastedMilliseconds"),
        .writeGapMilliseconds =
            base::intAt(run, "/status/measurements/writes/longestGapMilliseconds"),
        .lostWrites = lossOf(run, "writes", "writesPerSecond"),
        .lostMessages = lossOf(run, "messages", "messagesPerSecond"),
        .warning = chaos::report::warningOf(run),
        .failedSeconds = failedSecondsOf(run),
        .release = chaos::report::releaseText(run.value("status", base::Json::object()))};
    row.findings = chaos::report::findingsIn(run.value("status", base::Json::object()));
    row.caveats = chaos::report::caveatsOf(run);
    const bool missed = row.reason == "TargetMissed";
    row.mayHaveMissed = missed || chaos::report::mayHaveMissedItsFault(run);
    row.p99Microseconds =
        std::max(base::intAt(run, "/status/measurements/before/p99Microseconds").value_or(0),
                 base::intAt(run, "/status/measurements/during/p99Microseconds").value_or(0));
    if (missed && experiment.skipIfMissed) {
        row.outcome = Outcome::Skipped;
    }
    for (const auto& reason : base::arrayAt(run, "/status/reasons")) {
        if (reason.is_string()) {
            row.details.push_back(reason.get<std::string>());
        }
    }
    if (auto harm = chaos::report::remainingHarm(run); !harm.empty()) {
        row.details.push_back(std::move(harm));
    }
    if (!experiment.ifUnreached.empty() && row.mayHaveMissed) {
        row.details.push_back(experiment.ifUnreached);
    }
    for (const auto& target : base::arrayAt(run, "/status/targets")) {
        row.targets.push_back(base::textAt(target, "/name"));
    }
    if (const auto* step = base::at(run, "/status/measurements/loadStep")) {
        row.loadStep = *step;
        row.details.push_back(loadStepText(*step));
    }
    const auto before = base::intAt(run, "/status/scaling/before");
    const auto peak = base::intAt(run, "/status/scaling/peak");
    // A surge is too short for an autoscaler, so a missing scale-up is not reported for it.
    if (before && peak && (*peak > *before || experiment.name != "surge")) {
        row.details.push_back(*peak > *before
                                  ? "the autoscaler went from " + std::to_string(*before) + " to " +
                                        std::to_string(*peak) + " web pods"
                                  : "the autoscaler added no pods: to exercise it, raise --rate or "
                                    "choose a --path that takes more CPU");
    }
    return row;
}

void chargeErrorBudget(const base::Json& app, Scorecard& card) {
    constexpr double kMonthSeconds = 30.0 * 24 * 3600;
    const auto target = base::textAt(app, "/spec/monitoring/availabilityTarget");
    const double budgetSeconds = kMonthSeconds * (1 - std::strtod(target.c_str(), nullptr) / 100);
    if (target.empty() || budgetSeconds <= 0) {
        return;
    }
    for (auto& row : card.rows) {
        // Inconclusive runs are not charged, because they may have missed the fault or the errors.
        if (!row.failedSeconds || row.outcome == Outcome::Inconclusive) {
            continue;
        }
        const double share = *row.failedSeconds / budgetSeconds;
        row.errorBudgetPercent = std::round(share * 1e6) / 1e4;
        row.details.push_back(
            "it cost " +
            (share > 0 && share < 0.001 ? "less than 0.1 %" : load::percentText(share)) +
            " of the error budget of 30 days at " + target + " %");
    }
}

Totals totalsOf(const Scorecard& card) {
    Totals out;
    for (const auto& row : card.rows) {
        out.held += row.outcome == Outcome::Resilient ? 1 : 0;
        out.broken += row.outcome == Outcome::Degraded || row.outcome == Outcome::Failed ? 1 : 0;
        out.inconclusive += row.outcome == Outcome::Inconclusive ? 1 : 0;
        out.skipped += row.outcome == Outcome::Skipped ? 1 : 0;
        if (row.outageMilliseconds) {
            out.outageMilliseconds = out.outageMilliseconds.value_or(0) + *row.outageMilliseconds;
        }
        addLoss(row.lostWrites, out.lostWrites);
        addLoss(row.lostMessages, out.lostMessages);
    }
    return out;
}

std::vector<chaos::report::SharedFinding> fixesOf(const Scorecard& card) {
    std::vector<chaos::report::SharedFinding> out;
    for (const auto& row : card.rows) {
        chaos::report::addFindings(row.findings, row.name, out);
    }
    return out;
}

std::string whyStopAfter(const base::Json& run) {
    if (auto harm = chaos::report::remainingHarm(run); !harm.empty()) {
        return harm;
    }
    // A user who aborts a run does not want the next fault a moment later.
    return base::textAt(run, "/status/reason") == chaos::run::kAborted
               ? "run " + base::textAt(run, "/metadata/name") + " was aborted"
               : "";
}

Outcome verdictOf(const Scorecard& card) {
    const auto has = [&](Outcome outcome) {
        return std::ranges::find(card.rows, outcome, &Row::outcome) != card.rows.end();
    };
    for (const auto outcome : {Outcome::Failed, Outcome::Degraded, Outcome::Inconclusive}) {
        if (has(outcome)) {
            return outcome;
        }
    }
    return has(Outcome::Resilient) && card.stopped.empty() ? Outcome::Resilient
                                                           : Outcome::Inconclusive;
}

}  // namespace cli::suite
