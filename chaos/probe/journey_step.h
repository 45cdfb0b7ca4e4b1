// One step of a journey: its request with the placeholders filled in, and the values that it takes
// from the response. Thread safety: pure functions.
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

using Values = std::map<std::string, std::string>;  // by placeholder

struct StepRequest {
    std::string path;
    Headers headers;  // by lower-case name
    Exchange exchange;
    size_t bodyBytes = 0;  // so much of the response's body has to be kept
};

struct Reply {
    Outcome outcome = Outcome::Ok;
    unsigned status = 0;                                            // 0: there was no response
    std::vector<std::pair<std::string, std::string>> headers = {};  // with lower-case names
    std::string body = {};
};

// Each value is escaped for its place: a path, a form, JSON or a header. `common`: the headers of
// every request.
StepRequest requestOfStep(const api::JourneyStep& step, const Values& values, const Headers& common,
                          const CookieJar& cookies);

// Adds what the step captures to `values`. False: the response lacks a value. `path`: of the request.
bool captureValues(const api::JourneyStep& step, const std::string& path, const Reply& reply,
                   const CookieJar& cookies, Values& values);

// Empty if the response has none.
std::string locationOf(const Reply& reply);

// Whether the response is what the step's `expectLocation` asks for. True if it has none.
bool hasExpectedLocation(const api::JourneyStep& step, const std::string& path, const Reply& reply,
                         const Values& values);

}  // namespace chaos::probe
