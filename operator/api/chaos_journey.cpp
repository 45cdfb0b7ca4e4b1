#include "api/chaos_journey.h"

#include <algorithm>
#include <utility>

#include "api/chaos_load.h"
#include "api/fields.h"

namespace api {
namespace {

// The size limit of a journey's JSON, which the probe gets as one argument (Linux allows 128 KiB).
constexpr size_t kMaxJourneyBytes = 60'000;
constexpr TextBounds kJourneyName{
    .least = 1, .most = 32, .pattern = "^[a-z0-9]([-a-z0-9]*[a-z0-9])?$"};
constexpr std::string_view kPlaceholderCharacters =
    "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_.-";

void readCapture(Fields& from, JourneyCapture& out) {
    from.requiredText("name", out.name,
                      {.least = 1, .most = 32, .pattern = "^[A-Za-z][A-Za-z0-9_]*$"},
                      "name the value", "Later steps use the value as `{{NAME}}`.");
    from.text("cookie", out.cookie, {1, 128}, "Takes the value of this cookie.");
    from.text("header", out.header, {1, 128}, "Takes the value of this response header.");
    from.text("jsonPointer", out.jsonPointer, {.least = 1, .most = 128, .pattern = "^/"},
              "Takes this string or number from a JSON response, such as `/order/id`.");
    from.text("after", out.after, {1, 256},
              "Takes the text of the response that follows the first occurrence of this text.");
    from.text("until", out.until, {1, 32}, "With `after`: the text that ends the value.");
    int sources = 0;
    for (const auto* source : {&out.cookie, &out.header, &out.jsonPointer, &out.after}) {
        sources += source->empty() ? 0 : 1;
    }
    from.rule(sources == 1,
              "a capture must have exactly one of `cookie`, `header`, `jsonPointer` and `after`",
              {"(has(self.cookie) ? 1 : 0) + (has(self.header) ? 1 : 0) + "
               "(has(self.jsonPointer) ? 1 : 0) + (has(self.after) ? 1 : 0) == 1"});
}

void readJourneyStep(Fields& from, JourneyStep& out) {
    from.requiredText("name", out.name, kJourneyName, "name the step",
                      "Name of the step in the report.");
    from.oneOf("method", out.method, {"GET", "POST", "PUT", "PATCH", "DELETE"}, "HTTP method.");
    from.requiredText(
        "path", out.path, {.least = 1, .most = 1024, .pattern = "^/[!-~]*$"},
        "give a path that begins with '/'",
        "Path and query, percent-encoded. `/{{NAME}}` alone follows a captured link or "
        "`Location`.");
    from.text("body", out.body, {1, 4096},
              "Body of the request: JSON if it looks so, and otherwise a form, unless `headers` "
              "sets `Content-Type`.");
    from.rule(out.body.empty() || out.method != "GET",
              "`body` needs a `method` other than `GET`: set `method: POST`, for example",
              {"!has(self.body) || self.method != 'GET'"});
    from.list("headers", {.most = 8, .key = "name"}, "Headers in addition to `load.headers`.",
              [&](Fields& item) { readLoadHeader(item, out.headers); });
    readExpectedStatus(from, out.expectStatus,
                       "The only status code that counts as success. Defaults to any 2xx, and with "
                       "`expectLocation` also any 3xx.");
    from.text("expectBody", out.expectBody, {1, 1024},
              "Text that the body of a successful response must contain.");
    from.text("expectLocation", out.expectLocation,
              {.least = 1, .most = 1024, .pattern = "^(/|https?://)[!-~]*$"},
              "Beginning of the path or URL that the response's `Location` header must lead to, "
              "such as `/orders/`. A lone `/` matches only the home page.");
    from.list("capture", out.captures, {.most = 4, .key = "name"},
              "Values that later steps use. The step fails if its response lacks one.",
              readCapture);
}

void readJourney(Fields& from, ChaosJourney& out) {
    from.requiredText("name", out.name, kJourneyName, "name the journey",
                      "Name of the journey in the report and in `expectations.journeys`.");
    from.integer("weight", out.weight, 1, 100, "How often it is begun, relative to the others.");
    from.integer("timeoutSeconds", out.timeoutSeconds, 1, 10,
                 "A request of this journey fails without a response in this many seconds.");
    from.text("secretName", out.secretName, {1, 253},
              "Secret whose keys the steps use as `{{secret.KEY}}`. The experiment's author needs "
              "permission to read it.");
    from.flag("closingCheck", out.closingCheck,
              "If true, this journey is no part of the load. It runs after the load has stopped, "
              "and is repeated until it passes. `{{succeeded.JOURNEY}}` in an `expectBody` "
              "stands for a number that each such journey raises by one.");
    from.integer("withinSeconds", out.withinSeconds, 10, 3600,
                 "With `closingCheck`: the run fails if the check has not passed after this many "
                 "seconds. Defaults to 60.");
    from.rule(!out.withinSeconds || out.closingCheck,
              "`withinSeconds` needs `closingCheck: true`: set that, or remove `withinSeconds`",
              {"!has(self.withinSeconds) || (has(self.closingCheck) && self.closingCheck)"});
    from.list("login", out.login, {.most = 4},
              "Steps that start a session. Later journeys reuse its cookies and captured values.",
              readJourneyStep);
    from.require("steps", "list at least one step");
    from.list("steps", out.steps, {.most = 8, .least = 1},
              "The requests, in order. The journey ends at the first one that fails.",
              readJourneyStep);
}

void addPlaceholders(std::string_view text, std::set<std::string>& out) {
    withPlaceholders(text, [&](const std::string& name) { return *out.insert(name).first; });
}

std::set<std::string> placeholdersOf(const JourneyStep& step) {
    std::set<std::string> out;
    addPlaceholders(step.path, out);
    addPlaceholders(step.body, out);
    const auto count = expectedCountOf(step);
    addPlaceholders(count ? count->before + " " + count->after : step.expectBody, out);
    addPlaceholders(step.expectLocation, out);
    for (const auto& [name, value] : step.headers) {
        addPlaceholders(value, out);
    }
    return out;
}

// Returns an error message, or an empty string if each placeholder has a value.
std::string placeholderProblem(const ChaosJourney& journey, const JourneyStep& step,
                               const std::set<std::string>& known) {
    std::set<std::string> inPath;
    addPlaceholders(step.path, inPath);
    for (const auto& name : placeholdersOf(step)) {
        const auto written = "{{" + name + "}}";
        if (name.starts_with(kSucceededPrefix)) {
            return written + " may only stand in `expectBody`, once in each step";
        }
        if (!name.starts_with(kSecretPrefix)) {
            if (!known.contains(name)) {
                return written + " has no value: capture it in an earlier step";
            }
        } else if (journey.secretName.empty()) {
            return written + " needs a Secret: set the journey's secretName";
        } else if (inPath.contains(name)) {
            return written +
                   " in the path would reach access logs: put it in a header or in the body";
        }
    }
    return "";
}

}  // namespace

std::optional<ExpectedCount> expectedCountOf(const JourneyStep& step) {
    const auto opening = "{{" + std::string(kSucceededPrefix);
    const auto& text = step.expectBody;
    const auto begin = text.find(opening);
    const auto end = text.find("}}", begin);
    if (end == std::string::npos) {
        return std::nullopt;
    }
    const auto name = begin + opening.size();
    return ExpectedCount{text.substr(0, begin), text.substr(name, end - name),
                         text.substr(end + 2)};
}

void readJourneys(Fields& load, std::vector<ChaosJourney>& journeys,
                  std::vector<ChaosJourney>& closingChecks) {
    std::vector<ChaosJourney> out;
    const auto* written = load.find("journeys");
    load.list("journeys", out, {.most = kMaxJourneys, .key = "name"},
              "What visitors do, in place of one fixed request. `requestsPerSecond` counts the "
              "requests of all steps.",
              readJourney);
    for (size_t i = 0; written != nullptr && i < out.size(); ++i) {
        out[i].json = base::dumpJson(written->at(i));
    }
    for (auto& journey : out) {
        (journey.closingCheck ? closingChecks : journeys).push_back(std::move(journey));
    }
}

base::Result<ChaosJourney> parseChaosJourney(const base::Json& item) {
    ChaosJourney out;
    Problem problem;
    Fields fields(item, "journey", problem);
    readJourney(fields, out);
    fields.end();
    if (problem.found()) {
        return base::fail(problem.all.front().line);
    }
    out.json = base::dumpJson(item);
    return out;
}

base::Status checkJourney(const ChaosJourney& journey) {
    const auto where = "journey \"" + journey.name + "\"";
    if (journey.steps.empty()) {
        return base::fail(where + " has no steps: list at least one");
    }
    if (journey.json.size() > kMaxJourneyBytes) {
        return base::fail(where + " has " + std::to_string(journey.json.size()) +
                          " bytes: shorten it to " + std::to_string(kMaxJourneyBytes));
    }
    std::set<std::string> names;
    std::set<std::string> known{kUniqueValue};
    for (const auto* steps : {&journey.login, &journey.steps}) {
        for (const auto& step : *steps) {
            auto problem = placeholderProblem(journey, step, known);
            if (expectedCountOf(step) && (!journey.closingCheck || steps == &journey.login)) {
                problem = "{{succeeded.JOURNEY}} may only stand in the `steps` of a closing check";
            }
            if (!names.insert(step.name).second) {
                problem = "another step has the same name: rename one";
            }
            if (!problem.empty()) {
                return base::fail(where + (", step \"" + step.name + "\": ").append(problem));
            }
            for (const auto& capture : step.captures) {
                known.insert(capture.name);
            }
        }
    }
    return {};
}

base::Status checkJourneys(const std::vector<ChaosJourney>& journeys,
                           const std::vector<ChaosJourney>& closingChecks) {
    for (const auto* all : {&journeys, &closingChecks}) {
        for (const auto& journey : *all) {
            if (auto usable = checkJourney(journey); !usable) {
                return usable;
            }
        }
    }
    if (closingChecks.size() > 1) {
        return base::fail("journeys \"" + closingChecks[0].name + "\" and \"" +
                          closingChecks[1].name + "\" are both closing checks: join their steps");
    }
    for (const auto& check : closingChecks) {
        for (const auto& step : check.steps) {
            const auto count = expectedCountOf(step);
            if (count && std::ranges::count(journeys, count->journey, &ChaosJourney::name) == 0) {
                return base::fail("journey \"" + check.name + "\", step \"" + step.name +
                                  "\": the load has no journey \"" + count->journey +
                                  "\" to count: correct the name");
            }
        }
    }
    return {};
}

std::string withPlaceholders(std::string_view text,
                             const std::function<std::string(const std::string&)>& valueOf) {
    std::string out;
    for (size_t open = text.find("{{"); open != std::string_view::npos; open = text.find("{{")) {
        const size_t end = text.find_first_not_of(kPlaceholderCharacters, open + 2);
        if (end == std::string_view::npos || end == open + 2 || text.substr(end, 2) != "}}") {
            out += text.substr(0, open + 1);
            text.remove_prefix(open + 1);
            continue;
        }
        out += text.substr(0, open);
        out += valueOf(std::string(text.substr(open + 2, end - open - 2)));
        text.remove_prefix(end + 2);
    }
    return out.append(text);
}

std::set<std::string> secretKeysOf(const ChaosJourney& journey) {
    std::set<std::string> out;
    for (const auto* steps : {&journey.login, &journey.steps}) {
        for (const auto& step : *steps) {
            for (const auto& name : placeholdersOf(step)) {
                if (name.starts_with(kSecretPrefix)) {
                    out.insert(name.substr(kSecretPrefix.size()));
                }
            }
        }
    }
    return out;
}

}  // namespace api
