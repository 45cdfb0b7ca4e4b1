// Declares the measurements in the status of a ChaosRun.
#include "chaos/model/status.h"

namespace chaos::run {

using api::kCount;

namespace {

// Declares the map `errors`, which is stored as a list of kinds and counts.
void declareErrors(api::StatusFields& f, std::map<std::string, int64_t>& errors) {
    std::vector<std::pair<std::string, int64_t>> items(errors.begin(), errors.end());
    f.list("errors", items, {.most = 32, .key = "kind"}, "Failures by kind.",
           [](auto& error, api::StatusFields& item) {
               item.require({"kind"});
               item.text("kind", error.first, {128}, "Kind of failure.");
               item.number("count", error.second, kCount, "Number of failures.");
           });
    if (items.size() > errors.size()) {  // true only when parsing a status, not when writing one
        errors.insert(items.begin(), items.end());
    }
}

}  // namespace

void PhaseMeasure::declare(api::StatusFields& f) {
    f.number("seconds", seconds, kCount, "Number of seconds measured.");
    f.number("missingSeconds", missingSeconds, kCount, "Number of seconds without data.");
    f.number("requests", requests, kCount, "Number of requests sent.");
    f.number("failed", failed, kCount, "Requests without a successful response in time.");
    declareErrors(f, errors);
    f.number("reconnected", reconnected, kCount,
             "Requests that needed a new connection although one was open.");
    f.number("p50Microseconds", p50Microseconds, kCount, "Median response time.");
    f.number("p99Microseconds", p99Microseconds, kCount, "99th percentile of the response time.");
    f.number("longestGapMilliseconds", longestGapMilliseconds, kCount,
             "Longest time between two successful responses.");
    f.number("disturbedMilliseconds", disturbedMilliseconds, kCount,
             "Time from the first failed request to the last.");
    f.number("slow", slow, kCount, "Successful responses that took over a second.");
    f.number("slowMilliseconds", slowMilliseconds, kCount,
             "Time from the first slow response to the last.");
}

void ZoneMeasure::declare(api::StatusFields& f) {
    f.require({"zone"});
    f.text("zone", zone, {63}, "Name of the zone.");
    f.number("readyBefore", readyBefore, kCount, "Ready pods in the zone before the fault.");
    f.number("readyLowest", readyLowest, kCount,
             "Lowest number of ready pods in the zone since the fault.");
    f.number("wholeMilliseconds", wholeMilliseconds, kCount,
             "Time from the start of the fault until the zone had as many ready pods as before. "
             "Unset if it had not recovered by the end.");
    f.number("wholeAtLeastMilliseconds", wholeAtLeastMilliseconds, kCount,
             "Lower bound if the zone recovered in an observation gap. `wholeMilliseconds` is then "
             "the upper bound.");
}

void ViewMeasure::declare(api::StatusFields& f) {
    f.require({"name"});
    f.text("name", name, {128},
           "Pods that received the requests: `loadBalancer`, `web` or `web-ZONE`.");
    f.number("requests", requests, kCount, "Number of requests sent.");
    f.number("failed", failed, kCount, "Requests without a successful response in time.");
    f.number("failedBefore", failedBefore, kCount, "Failed requests before the fault.");
    f.number("failedAfter", failedAfter, kCount, "Failed requests after the tier recovered.");
    f.number("p50Microseconds", p50Microseconds, kCount, "Median response time.");
    f.number("p99Microseconds", p99Microseconds, kCount, "99th percentile of the response time.");
    f.number("longestGapMilliseconds", longestGapMilliseconds, kCount,
             "Longest time between two successful responses.");
}

void LedgerMeasure::declare(api::StatusFields& f) {
    f.number("secondsBefore", secondsBefore, kCount,
             "Number of seconds measured before the fault.");
    f.number("acknowledgedBefore", acknowledgedBefore, kCount,
             "Writes acknowledged during `secondsBefore`.");
    f.number("seconds", seconds, kCount, "Number of seconds measured from the start of the fault.");
    f.number("missingSeconds", missingSeconds, kCount, "Number of seconds without data.");
    f.number("writes", writes, kCount, "Writes that were due from the start of the fault.");
    f.number("failed", failed, kCount,
             "Writes that were not acknowledged in time. They may or may not have been stored.");
    f.number("p50Microseconds", p50Microseconds, kCount, "Median time to an acknowledgement.");
    f.number("p99Microseconds", p99Microseconds, kCount,
             "99th percentile of the time to an acknowledgement.");
    f.number("longestGapMilliseconds", longestGapMilliseconds, kCount,
             "Longest time between two acknowledgements.");
    f.number("acknowledged", acknowledged, kCount, "Writes acknowledged during the whole run.");
    f.number("lost", lost, kCount,
             "Acknowledged writes that were missing when all records were read back.");
    f.number("doubled", doubled, kCount, "Number of duplicate deliveries.");
    f.list("shards", shards, {probe::kMaxShardAccounts},
           "With `database.sharding`: the writes to each shard during the whole run. "
           "`acknowledged` and `lost` include them.");
    f.text("problem", problem, {1024}, "Why the records could not be read back.");
}

void Bound::declare(api::StatusFields& f) {
    f.require({"measure"});
    f.text("measure", measure, {64}, "Name of the field.");
    f.number("atLeastMilliseconds", atLeastMilliseconds, kCount, "Lower bound of the duration.");
}

void Undecided::declare(api::StatusFields& f) {
    f.number("requests", requests, kCount, "Number of such requests.");
    f.number("failed", failed, kCount,
             "Number of such requests without a successful response in time.");
}

void ErrorMeasure::declare(api::StatusFields& f) {
    f.number("lastedMilliseconds", lastedMilliseconds, kCount,
             "Time from the first failed request to the last.");
    f.number("peakRequests", peakRequests, kCount, "Number of requests in the worst five seconds.");
    f.number("peakFailed", peakFailed, kCount, "Number of those requests that failed.");
}

void LoadStepMeasure::declare(api::StatusFields& f) {
    f.number("sentPerSecond", sentPerSecond, kCount,
             "Requests a second during the step, including the steady load.");
    f.number("servedPerSecond", servedPerSecond, kCount,
             "Successful responses a second during the step.");
    f.number("errorsAfterMilliseconds", errorsAfterMilliseconds, kCount,
             "Time from the end of the step to the last failed request.");
    f.boolean("errorsEnded", errorsEnded,
              "False if requests still failed in the last five seconds of the run.");
}

void StepMeasure::declare(api::StatusFields& f) {
    f.require({"name"});
    f.text("name", name, {32}, "Name of the step.");
    f.number("requests", requests, kCount, "Requests sent.");
    f.number("failed", failed, kCount, "Requests without the expected response in time.");
}

void JourneyMeasure::declare(api::StatusFields& f) {
    f.require({"name"});
    f.text("name", name, {32}, "Name of the journey.");
    f.number("finished", finished, kCount, "Journeys that ended, with or without success.");
    f.number("failed", failed, kCount,
             "Journeys in which a step failed, or that could not log in.");
    f.number("errorSeconds", errorSeconds, kCount,
             "Seconds from the first failure to the last, inclusive.");
    f.number("sharedSessions", sharedSessions, kCount,
             "Journeys that shared a session, because too many logins were in progress.");
    f.number("rejectedLogins", rejectedLogins, kCount,
             "Further logins that the application rejected while other sessions worked. They do "
             "not count as failures.");
    f.list("steps", steps, {12}, "Its steps, those of the login first.");
}

void Measurements::declare(api::StatusFields& f) {
    f.object("before", before, "Measurements before the fault.");
    f.object("during", during,
             "Measurements from the start of the fault until the tier recovered.");
    f.object("after", after, "Measurements after the tier recovered.");
    f.number("readyBefore", readyBefore, kCount, "Ready pods before the fault.");
    f.number("readyLowest", readyLowest, kCount, "Lowest number of ready pods.");
    f.number("readyAtEnd", readyAtEnd, kCount, "Ready pods at the end.");
    f.number("deleteToDeathMilliseconds", deleteToDeathMilliseconds, kCount,
             "Time from the first deletion to the last observed termination.");
    f.number("wholeAfterDeleteMilliseconds", wholeAfterDeleteMilliseconds, kCount,
             "Time from the first deletion until the tier recovered.");
    f.number("wholeAfterDeathMilliseconds", wholeAfterDeathMilliseconds, kCount,
             "Time from the last observed termination until the tier recovered.");
    f.number("wholeAfterEndMilliseconds", wholeAfterEndMilliseconds, kCount,
             "Time from the end of a sustained fault until the tier recovered.");
    f.number("detectedMilliseconds", detectedMilliseconds, kCount,
             "Time until no target was reported as serving.");
    f.number("reportedMilliseconds", reportedMilliseconds, kCount,
             "Time from the start of the fault until the application's status named a target.");
    f.number("failoverMilliseconds", failoverMilliseconds, kCount,
             "Time from the start of the fault until another pod was the primary.");
    f.number("firstGoodMilliseconds", firstGoodMilliseconds, kCount,
             "Time from the first failed request until requests succeeded again.");
    f.object("errors", errors,
             "How long and how badly requests failed, from the start of the fault to the end of "
             "the run.");
    f.number("relayedConnections", relayedConnections, kCount,
             "Connections of the application that a `Dependency` fault affected.");
    f.number("uncheckedRedirects", uncheckedRedirects, kCount,
             "Redirects that counted as successes without `expectLocation`, from the start of the "
             "fault.");
    f.number(
        "delayedRequests", delayedRequests, kCount,
        "Successful requests that took at least as long as the delay of a `Dependency` fault.");
    f.list("journeys", journeys, {8},
           "Results of `load.journeys`, from the start of the fault to the end of the run.");
    f.object("loadStep", loadStep,
             "What was served during a `LoadStep`, and how long errors outlasted it.");
    f.object("undecided", undecided,
             "Requests in `during` that may have been sent after the fault, because it ended in an "
             "observation gap.");
    f.list("bounds", bounds, {.most = 8, .key = "measure"},
           "Lower bounds of durations that ended in an observation gap. The field of the same name "
           "holds the upper bound.");
    f.list("zones", zones, {100}, "Recovery of each zone that lost a pod.");
    f.object("writes", writes, "Results of the run's writes to the application's database.");
    f.object("messages", messages,
             "Results of the messages that the run sent through the application's queue.");
    f.list("views", views, {probe::kMaxViews},
           "Results of requests sent directly to the tiers behind the public Service in the "
           "`during` period, outermost tier first.");
}

void Columns::declare(api::StatusFields& f) {
    f.time("startedAt", startedAt, "When the first step started.");
    f.number("stepSeconds", stepSeconds, {.least = 1}, "Length of a step.");
    f.numbers("sent", sent, {kMaxColumns}, {.least = -1},
              "Requests sent; -1 if the probe has no data for the step.");
    f.numbers("failed", failed, {kMaxColumns}, kCount, "Requests that failed.");
    f.numbers("p50Microseconds", p50Microseconds, {kMaxColumns}, kCount, "Median response time.");
    f.numbers("p99Microseconds", p99Microseconds, {kMaxColumns}, kCount,
              "99th percentile of the response time.");
}

int64_t Measurements::atLeast(const std::string& measure, int64_t most) const {
    const auto bound = std::ranges::find(bounds, measure, &Bound::measure);
    return bound == bounds.end() ? most : bound->atLeastMilliseconds;
}

}  // namespace chaos::run
