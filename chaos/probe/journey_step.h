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

// Empty: the response does not have it.
std::optional<std::string> capturedValue(const api::JourneyCapture& capture, const Reply& reply,
                                         const CookieJar& cookies);

}  // namespace chaos::probe
