// A journey in a chaos run's load: one visitor's requests. The controller and the probe both parse it.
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

// The admission policy has one rule for the Secret of each journey, so it must follow this limit.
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
    std::string json;  // the original text, for the probe
    bool closingCheck = false;
    std::optional<int64_t> withinSeconds = {};  // only for a closing check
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

// Checks the rules that the API server cannot check, such as that each placeholder has a value.
base::Status checkJourney(const ChaosJourney& journey);
// Checks all journeys of a load, and that the closing check fits them.
base::Status checkJourneys(const std::vector<ChaosJourney>& journeys,
                           const std::vector<ChaosJourney>& closingChecks);

// Replaces each {{NAME}} by valueOf(NAME). Other braces are plain text.
std::string withPlaceholders(std::string_view text,
                             const std::function<std::string(const std::string&)>& valueOf);

// Returns the keys that a journey reads from its Secret.
std::set<std::string> secretKeysOf(const ChaosJourney& journey);

}  // namespace api
