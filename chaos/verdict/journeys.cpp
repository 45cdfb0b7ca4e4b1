#include "chaos/verdict/journeys.h"

#include <algorithm>
#include <string>

namespace chaos::verdict {
namespace {

// Returns text such as "7 of 211 journeys failed, 7 at the step pay".
std::string journeyFailures(const run::JourneyMeasure& journey) {
    auto out = std::to_string(journey.failed) + " of " + std::to_string(journey.finished) +
               " journeys failed";
    for (const auto& step : journey.steps) {
        if (step.failed > 0) {
            out += ", " + std::to_string(step.failed) + " at the step " + step.name;
        }
    }
    return out;
}

Assertion journeyAssertion(const run::JourneyMeasure& journey, const std::string& limit, bool holds,
                           const std::string& numbers) {
    return {
        holds ? Grade::Holds : Grade::Broken, "JourneyFailed",
        "journey " + journey.name + ": " + limit + (holds ? " holds: " : " is broken: ") + numbers};
}

}  // namespace

bool asksJourneys(const api::ChaosExperimentSpec& spec) {
    return !spec.expectations.journeys.empty();
}

std::vector<Assertion> judgeJourneys(const Case& of) {
    const auto& measured = of.status.measurements.value().journeys;
    std::vector<Assertion> out;
    for (const auto& expected : of.spec.expectations.journeys) {
        const auto journey = std::ranges::find(measured, expected.name, &run::JourneyMeasure::name);
        if (journey == measured.end() || journey->finished == 0) {
            out.push_back({Grade::Unknown, "TooLittleTraffic",
                           "no journey " + expected.name +
                               " ended after the fault began: raise its weight or the rate"});
            continue;
        }
        if (const auto limit = expected.errorPercent) {
            out.push_back(journeyAssertion(*journey, "errorPercent " + std::to_string(*limit),
                                           100 * journey->failed <= *limit * journey->finished,
                                           journeyFailures(*journey)));
        }
        if (const auto limit = expected.maxErrorSeconds) {
            out.push_back(journeyAssertion(*journey, "maxErrorSeconds " + std::to_string(*limit),
                                           journey->errorSeconds <= *limit,
                                           journeyFailures(*journey) + ", within " +
                                               std::to_string(journey->errorSeconds) + " s"));
        }
    }
    return out;
}

}  // namespace chaos::verdict
