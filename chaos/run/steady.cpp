#include "chaos/run/steady.h"

#include <algorithm>
#include <array>
#include <cstdio>

#include "chaos/model/measure.h"
#include "chaos/model/window.h"
#include "chaos/verdict/verdict.h"

namespace chaos::run {
namespace {

using namespace std::chrono_literals;
using std::to_string;

constexpr const char* kNotMet = "SteadyStateNotMet";

std::string percent(double value) {
    std::array<char, 32> text{};
    std::snprintf(text.data(), text.size(), "%.2f %%", value);
    return text.data();
}

// Of a tier whose primary matters to the run.
std::string withoutPrimary(const api::ChaosExperimentSpec& spec, const Seen& seen) {
    const auto* tier = topology::tierOf(spec.target);
    if (spec.expectations.failover == "Ignore" || tier == nullptr ||
        topology::primaryOf(topology::ofTier(seen.pods, tier->label)) != nullptr) {
        return "";
    }
    return "no pod of tier " + spec.target.tier + " is its primary";
}

std::string probeMissing(const Seen& seen) {
    if (seen.probe.running && seen.series && seen.series->header && !seen.series->seconds.empty()) {
        return "";
    }
    if (!seen.probe.problem.empty()) {
        return "the probe does not run: " + seen.probe.problem;
    }
    return seen.probe.running ? "the probe has not reported yet" : "the probe is starting";
}

std::string kindsOf(const probes::Window& window) {
    std::string out;
    for (const auto& [kind, count] : toPhase(window).errors) {
        out += ", " + to_string(count) + " " + kind;
    }
    return out;
}

// What was met before the fault, were it intended now.
probes::Window beforeNow(base::WallTime wellSince, const probe::Series& series,
                         base::WallTime now) {
    // What has not arrived yet is not missing.
    auto end = series.startOf(series.seconds.back()) + 1s;
    return beforeFault(wellSince, series, std::min(now, end + kClocksApart));
}

SteadyLook held(const probes::Window& before, int64_t hold, const std::string& who) {
    if (before.missing > 0) {
        return {false, "ProbeBlind", who + " left out " + to_string(before.missing) + " seconds"};
    }
    if (before.seconds < hold) {
        return {true, kNotMet,
                "the steady state has not held for " + to_string(hold) + " s yet, but for " +
                    to_string(before.seconds)};
    }
    return {true, "", ""};
}

probes::Window latestOf(const probe::Series& series, int64_t hold) {
    auto end = series.startOf(series.seconds.back()) + 1s;
    return probes::over(series, end - std::chrono::seconds(hold), end);
}

// What the traffic lacks: that of before the fault, and of the last holdSeconds that visitors lose
// nothing.
SteadyLook traffic(const api::ChaosExperimentSpec& spec, base::WallTime wellSince,
                   const probe::Series& series, base::WallTime now) {
    auto before = beforeNow(wellSince, series, now);
    if (auto look = held(before, spec.steadyState.holdSeconds, "the probe");
        !look.problem.empty()) {
        return look;
    }
    auto latest = latestOf(series, spec.steadyState.holdSeconds);
    if (latest.errorPercent() > static_cast<double>(spec.steadyState.webErrorPercent)) {
        return {true, kNotMet,
                percent(latest.errorPercent()) + " errors before any fault" + kindsOf(latest) +
                    ", spec.steadyState.webErrorPercent is " +
                    to_string(spec.steadyState.webErrorPercent)};
    }
    if (auto gate = verdict::trafficGate(spec, toPhase(before))) {
        return {true, gate->reason, gate->message};
    }
    return {true, "", ""};
}

// What a ledger lacks, by the same rules.
SteadyLook ledger(const api::ChaosExperimentSpec& spec, base::WallTime wellSince, const Seen& seen,
                  const std::string& view) {
    const auto* of = ledgerOf(seen, view);
    if (of == nullptr || !of->header || of->seconds.empty()) {
        return {true, "ProbeNotRunning",
                "the ledger of " + view + " has not begun yet" +
                    (seen.ledger.problem.empty() ? "" : ": " + seen.ledger.problem)};
    }
    if (auto problem = clockProblem(*of, seen.now); !problem.empty()) {
        return {true, "ClockSkew", "ledger of " + view + ": " + problem};
    }
    auto hold = spec.steadyState.holdSeconds;
    if (auto look = held(beforeNow(wellSince, *of, seen.now), hold, "the ledger of " + view);
        !look.problem.empty()) {
        return look;
    }
    if (auto latest = latestOf(*of, hold); latest.failed() > 0) {
        return {true, kNotMet,
                to_string(latest.failed()) + " of " + to_string(latest.sent) + " " + view +
                    " had no acknowledgement before any fault" + kindsOf(latest)};
    }
    return {true, "", ""};
}

// Error responses come first in the message: they usually explain the other obstacles.
std::string errorResponses(const api::ChaosExperimentSpec& spec, const Seen& seen) {
    if (!seen.series || !seen.series->header || seen.series->seconds.empty()) {
        return "";
    }
    auto latest = latestOf(*seen.series, spec.steadyState.holdSeconds);
    std::string out;
    for (const auto& [code, count] : latest.statusCodes) {
        out += (out.empty() ? "HTTP " : ", ") + to_string(code) + " for " + to_string(count);
    }
    out += out.empty() ? "" : " of the last " + to_string(latest.sent) + " requests; ";
    for (const auto& [name, tally] : latest.tallies) {
        if (tally.failed > 0 && name.find('/') != std::string::npos) {
            out += "step " + name + " failed " + to_string(tally.failed) + " of " +
                   to_string(tally.count) + " times; ";
        }
    }
    if (!spec.load.journeys.empty()) {
        return out;
    }
    if (latest.outcomes.at(static_cast<size_t>(probe::Outcome::Unexpected)) > 0) {
        out += "responses do not match spec.load.expectStatus or spec.load.expectBody; ";
    }
    auto rejected = latest.outcomes.at(static_cast<size_t>(probe::Outcome::Status4xx));
    if (rejected > 0 && rejected == latest.sent) {
        out +=
            "the application answers every request with a 4xx status: check spec.load.path, "
            "spec.load.host and spec.load.headers; ";
    }
    return out;
}

SteadyLook firstObstacle(const api::ChaosExperimentSpec& spec, const Status& status,
                         const Seen& seen, const std::optional<faults::Refusal>& unprepared) {
    if (auto problem = whyUnhealthy(spec, seen); !problem.empty()) {
        return {false, kNotMet, problem};
    }
    if (unprepared) {
        return {false, unprepared->reason, unprepared->message};
    }
    if (auto problem = probeMissing(seen); !problem.empty()) {
        return {true, "ProbeNotRunning", problem};
    }
    if (auto problem = clockProblem(*seen.series, seen.now); !problem.empty()) {
        return {true, "ClockSkew", problem};
    }
    auto since = status.steadySince.value_or(seen.now);
    auto look = traffic(spec, since, *seen.series, seen.now);
    for (const auto& view : ledgersOf(spec)) {
        look = look.problem.empty() ? ledger(spec, since, seen, view) : look;
    }
    return look;
}

}  // namespace

std::string whyUnhealthy(const api::ChaosExperimentSpec& spec, const Seen& seen) {
    if (!seen.app->ready) {
        return "ScalableApp " + spec.app + " is not Ready: " + seen.app->readyMessage;
    }
    if (seen.app->reconciling || seen.app->activity.busy == topology::Busy::Settling) {
        return "a change of ScalableApp " + spec.app + " is being rolled out";
    }
    auto ready = topology::readyCount(topology::ofTier(seen.pods, "web"));
    if (spec.steadyState.minimumReady && ready < seen.app->wantedReplicas) {
        return "web has " + to_string(ready) + " ready pods, its minimum is " +
               to_string(seen.app->wantedReplicas);
    }
    return withoutPrimary(spec, seen);
}

SteadyLook steadyState(const api::ChaosExperimentSpec& spec, const Status& status, const Seen& seen,
                       const std::optional<faults::Refusal>& unprepared) {
    auto look = firstObstacle(spec, status, seen, unprepared);
    if (!look.problem.empty()) {
        look.problem.insert(0, errorResponses(spec, seen));
    }
    return look;
}

}  // namespace chaos::run
