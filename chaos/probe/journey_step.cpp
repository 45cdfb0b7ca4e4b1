#include "chaos/probe/journey_step.h"

#include <algorithm>
#include <functional>
#include <string_view>

#include "base/json.h"
#include "base/percent.h"
#include "base/text.h"
#include "chaos/probe/entities.h"
#include "chaos/probe/redirects.h"

namespace chaos::probe {
namespace {

constexpr size_t kSearchedBodyBytes = 262'144;
constexpr size_t kMaxCapturedBytes = 8192;
constexpr size_t kMaxHeaderBytes = 32'768;
constexpr const char* kFormType = "application/x-www-form-urlencoded";

using Escape = std::string (*)(std::string_view);

std::string unescaped(std::string_view value) {
    return std::string(value);
}

std::string inJsonString(std::string_view value) {
    const auto quoted = base::dumpJson(base::Json(std::string(value)));
    return quoted.substr(1, quoted.size() - 2);
}

std::string filledIn(const std::string& text, const Values& values, Escape escape) {
    return api::withPlaceholders(text, [&](const std::string& name) {
        const auto found = values.find(name);
        return found == values.end() ? "" : escape(found->second);
    });
}

bool looksLikeJson(std::string_view body) {
    body.remove_prefix(std::min(body.find_first_not_of(" \t\r\n"), body.size()));
    return body.starts_with('[') || (body.starts_with('{') && !body.starts_with("{{"));
}

Escape escapeForBody(const std::string& contentType) {
    const auto type = base::lowerCase(contentType);
    if (type.starts_with(kFormType)) {
        return base::percentEncode;
    }
    return !type.contains("json") ? unescaped : inJsonString;
}

std::optional<std::string> valueInJson(const std::string& body, const std::string& pointer) {
    const auto json = base::parseJson(body);
    const auto* value = json ? base::at(*json, pointer) : nullptr;
    if (value == nullptr || value->is_structured()) {
        return std::nullopt;
    }
    return value->is_string() ? value->get<std::string>() : base::dumpJson(*value);
}

// Returns the digits of the number that begins `text`, without thousands separators ("1,231").
std::string numberAt(std::string_view text) {
    const auto digitsOf = [](std::string_view part) {
        return part.substr(0, part.find_first_not_of("0123456789"));
    };
    std::string out(digitsOf(text));
    text.remove_prefix(out.size());
    while (!out.empty() && text.find_first_of(",. '") == 0 &&
           digitsOf(text.substr(1)).size() == 3) {
        out += text.substr(1, 3);
        text.remove_prefix(4);
    }
    return out;
}

std::optional<std::string> valueInText(const std::string& body,
                                       const api::JourneyCapture& capture) {
    const auto marker = body.find(capture.after);
    if (marker == std::string::npos) {
        return std::nullopt;
    }
    const auto begin = marker + capture.after.size();
    if (capture.until.empty()) {  // without an end marker, the captured value is a number
        return numberAt(std::string_view(body).substr(begin));
    }
    const auto end = body.find(capture.until, begin);
    return end == std::string::npos ? std::nullopt : std::optional(body.substr(begin, end - begin));
}

std::optional<std::string> valueInHeaders(const Reply& reply, const std::string& name) {
    for (const auto& [key, value] : reply.headers) {
        if (key == name) {
            return value;
        }
    }
    return std::nullopt;
}

// Returns the captured value, decoded as a browser's form or script would see it.
std::optional<std::string> capturedValue(const api::JourneyCapture& capture, const Reply& reply,
                                         const CookieJar& cookies) {
    if (!capture.cookie.empty()) {
        return base::percentDecode(cookies.valueOf(capture.cookie).value_or(""));
    }
    if (!capture.header.empty()) {
        return valueInHeaders(reply, base::lowerCase(capture.header));
    }
    if (!capture.jsonPointer.empty()) {
        return valueInJson(reply.body, capture.jsonPointer);
    }
    const auto type = base::lowerCase(valueInHeaders(reply, "content-type").value_or("text/html"));
    const auto text = valueInText(reply.body, capture).value_or("");
    return !type.contains("html") ? text : decodeEntities(text);
}

}  // namespace

StepRequest requestOfStep(const api::JourneyStep& step, const Values& values, const Headers& common,
                          const CookieJar& cookies) {
    StepRequest out;
    const auto link = values.find(step.path);
    out.path =
        link == values.end() ? filledIn(step.path, values, base::percentEncode) : link->second;
    for (const auto& [name, value] : common) {
        out.headers[base::lowerCase(name)] = value;
    }
    for (const auto& [name, value] : step.headers) {
        out.headers[base::lowerCase(name)] =
            filledIn(value, values, base::oneLine).substr(0, kMaxHeaderBytes);
    }
    if (const auto stored = cookies.header(); !stored.empty()) {
        auto& header = out.headers["cookie"];
        header += (header.empty() ? "" : "; ") + stored;
    }
    if (!step.body.empty()) {
        const auto type = out.headers.try_emplace(
            "content-type", looksLikeJson(step.body) ? "application/json" : kFormType);
        out.exchange.body = filledIn(step.body, values, escapeForBody(type.first->second));
    }
    out.exchange.method = step.method;
    out.exchange.expectStatus = static_cast<int>(step.expectStatus.value_or(0));
    out.exchange.expectBody = filledIn(step.expectBody, values, unescaped);
    // An unexpected redirect is a failure, as it can mean that the visitor has lost the session.
    out.exchange.redirectsFail = step.expectLocation.empty();
    const bool readsBody = std::ranges::any_of(step.captures, [](const api::JourneyCapture& one) {
        return one.cookie.empty() && one.header.empty();
    });
    out.bodyBytes = readsBody ? kSearchedBodyBytes : 0;
    return out;
}

bool captureValues(const api::JourneyStep& step, const std::string& path, const Reply& reply,
                   const CookieJar& cookies, Values& values) {
    for (const auto& capture : step.captures) {
        const auto value = capturedValue(capture, reply, cookies).value_or("");
        if (value.empty() || value.size() > kMaxCapturedBytes) {
            return false;
        }
        values[capture.name] = value;
        // If the value is a link, also store the link's path and query. For a capture named `next`,
        // the key is "/{{next}}", and a later step with the path "/{{next}}" follows the link.
        const auto followedBy = "/{{" + capture.name + "}}";
        const bool mayBeRelative = base::lowerCase(capture.header) == "location";
        if (const auto target = targetOfLink(value, mayBeRelative ? path : "")) {
            values[followedBy] = *target;
        } else {
            values.erase(followedBy);
        }
    }
    return true;
}

std::string locationOf(const Reply& reply) {
    return valueInHeaders(reply, "location").value_or("");
}

bool hasExpectedLocation(const api::JourneyStep& step, const std::string& path, const Reply& reply,
                         const Values& values) {
    return step.expectLocation.empty() ||
           leadsTo(locationOf(reply), path,
                   filledIn(step.expectLocation, values, base::percentEncode));
}

}  // namespace chaos::probe
