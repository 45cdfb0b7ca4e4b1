// A journey of a chaos run's load: what one visitor does, step by step.
//
//   auto journey = api::parseChaosJourney(json);     // an item of spec.load.journeys
//   if (auto usable = api::checkJourney(*journey); !usable) { ... }
//
// The controller and the probe read the same description.
// Thread safety: plain values, pure functions.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "base/json_fwd.h"
#include "base/result.h"

namespace api {

class Fields;

// The admission policy checks the Secret of each with a rule of its own.
inline constexpr size_t kMaxJourneys = 8;
inline constexpr std::string_view kSecretPrefix = "secret.";
inline constexpr const char* kUniqueValue = "unique";
inline constexpr std::string_view kSucceededPrefix = "succeeded.";
inline constexpr int64_t kDefaultClosingSeconds = 60;

// Exactly one of `cookie`, `header`, `jsonPointer` and `after` is set.
struct JourneyCapture {
    std::string name;
    std::string cookie;
    std::string header;
    std::string jsonPointer;
    std::string after;
    std::string until = "\"";
    bool operator==(const JourneyCapture&) const = default;
};

struct JourneyStep {
    std::string name;
    std::string method = "GET";
    std::string path;
    std::string body;
    std::map<std::string, std::string> headers;
    std::optional<int64_t> expectStatus;  // empty: any 2xx
    std::string expectBody;
    std::string expectLocation;
    std::vector<JourneyCapture> captures;
    bool operator==(const JourneyStep&) const = default;
};

struct ChaosJourney {
    std::string name;
    int64_t weight = 1;
    int64_t timeoutSeconds = 2;
    std::string secretName;
    std::vector<JourneyStep> login;
    std::vector<JourneyStep> steps;
    std::string json;  // as it was written, for the probe
    bool closingCheck = false;
    std::optional<int64_t> withinSeconds = {};  // of a closing check
    bool operator==(const ChaosJourney&) const = default;
};

// The {{succeeded.JOURNEY}} in a step's `expectBody`, with the text around it.
struct ExpectedCount {
    std::string before;
    std::string journey;
    std::string after;
};
std::optional<ExpectedCount> expectedCountOf(const JourneyStep& step);

void readJourneys(Fields& load, std::vector<ChaosJourney>& journeys,
                  std::vector<ChaosJourney>& closingChecks);
base::Result<ChaosJourney> parseChaosJourney(const base::Json& item);

// What the API server cannot check, such as a placeholder that nothing gives a value.
base::Status checkJourney(const ChaosJourney& journey);
// The same for all of a load, and that the closing check fits the journeys.
base::Status checkJourneys(const std::vector<ChaosJourney>& journeys,
                           const std::vector<ChaosJourney>& closingChecks);

// Replaces each {{NAME}} by valueOf(NAME). Other braces are plain text.
std::string withPlaceholders(std::string_view text,
                             const std::function<std::string(const std::string&)>& valueOf);

// The keys of its Secret that a journey uses.
std::set<std::string> secretKeysOf(const ChaosJourney& journey);

}  // namespace api
