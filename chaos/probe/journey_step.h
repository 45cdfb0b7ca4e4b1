// Builds the request of one journey step by filling in its placeholders, and captures values from
// the response.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "api/chaos_journey.h"
#include "chaos/probe/cookies.h"
#include "chaos/probe/exchange.h"
#include "chaos/probe/headers.h"
#include "chaos/probe/samples.h"

namespace chaos::probe {

using Values = std::map<std::string, std::string>;  // placeholder values, by name

struct StepRequest {
    std::string path;
    Headers headers;  // by lower-case name
    Exchange exchange;
    size_t bodyBytes = 0;  // how much of the response body must be kept
};

struct Reply {
    Outcome outcome = Outcome::Ok;
    unsigned status = 0;                                            // 0 if there was no response
    std::vector<std::pair<std::string, std::string>> headers = {};  // with lower-case names
    std::string body = {};
};

// Builds a step's request. Each value is escaped for its context: a path, a form, JSON or a header.
// `common` has the headers of every request.
StepRequest requestOfStep(const api::JourneyStep& step, const Values& values, const Headers& common,
                          const CookieJar& cookies);

// Adds to `values` each value that `step.captures` selects from the reply. Returns false if one is
// missing. `path` is the path that was requested.
bool captureValues(const api::JourneyStep& step, const std::string& path, const Reply& reply,
                   const CookieJar& cookies, Values& values);

std::string locationOf(const Reply& reply);

// Whether the response matches the step's `expectLocation`. True if the step sets none.
bool hasExpectedLocation(const api::JourneyStep& step, const std::string& path, const Reply& reply,
                         const Values& values);

}  // namespace chaos::probe
