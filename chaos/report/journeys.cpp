#include "chaos/report/journeys.h"

#include "base/json.h"

namespace chaos::report {

std::string withJourneyWarnings(std::string warning, const base::Json& run) {
    const auto next = [&]() -> std::string& { return warning.append(warning.empty() ? "" : "; "); };
    if (const auto redirects = base::intAt(run, "/status/measurements/uncheckedRedirects")) {
        next()
            .append(std::to_string(*redirects))
            .append(" redirects counted as successes, although they may have led to a login: ")
            .append(base::at(run, "/spec/load/journeys") != nullptr
                        ? "set expectLocation in each step that expects a redirect"
                        : "set load.path to the page itself, or use a journey with expectLocation");
    }
    for (const auto& journey : base::arrayAt(run, "/status/measurements/journeys")) {
        const auto shared = base::intAt(journey, "/sharedSessions");
        if (shared && base::intAt(journey, "/failed") > 0) {
            next()
                .append("the journey ")
                .append(base::textAt(journey, "/name"))
                .append(" shared a session ")
                .append(std::to_string(*shared))
                .append(
                    " times, because too many logins were in progress: if that can fail its steps, "
                    "lower its weight or load.requestsPerSecond");
        }
    }
    return warning;
}

}  // namespace chaos::report
