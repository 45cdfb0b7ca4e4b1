#include "plan/loadbalancer/haproxy/breaker.h"

#include <cctype>
#include <cstdio>

#include "plan/common/filled.h"
#include "plan/loadbalancer/haproxy/embedded.h"

namespace plan {
namespace {

std::string milliseconds(int64_t seconds) {
    return std::to_string(seconds * 1000);
}

}  // namespace

std::string distinctHealthPath(const std::string& healthPath) {
    const auto path = healthPath.substr(0, healthPath.find('?'));
    return path.size() > 1 ? path : "";
}

std::string asArgument(const std::string& text) {
    std::string out = "\"";
    for (char c : text) {
        auto byte = static_cast<unsigned char>(c);
        // Of a letter beyond ASCII: it means nothing to HAProxy, and four times the room would be
        // more than annotations have.
        bool beyond = byte >= 0x80;
        if (beyond || std::isalnum(byte) != 0 || c == ' ' || c == '/' || c == '.' || c == '-' ||
            c == ',') {
            out += c;
        } else if (c != '\0') {
            char escaped[5];
            std::snprintf(escaped, sizeof escaped, "\\x%02x", byte);
            out += escaped;
        }
    }
    return out + "\"";
}

std::string ownHeaders(int64_t retryAfterSeconds) {
    std::string out = " hdr Cache-Control no-store";
    return retryAfterSeconds == 0 ? out
                                  : out + " hdr Retry-After " + std::to_string(retryAfterSeconds);
}

std::string degradedAnswer(const std::optional<api::StaticResponse>& answer,
                           int64_t retryAfterSeconds) {
    if (answer) {
        return "return status 503 default-errorfiles";
    }
    return "return status 503 content-type \"text/plain; charset=utf-8\" string " +
           asArgument(api::StaticResponse().body) + ownHeaders(retryAfterSeconds);
}

std::string ownErrors(const api::StaticResponse& answer) {
    std::string out;
    for (const char* status : {"502", "503", "504"}) {
        out += std::string("    http-error status ") + status +
               " content-type \"text/plain; charset=utf-8\" string " + asArgument(answer.body) +
               ownHeaders(answer.retryAfterSeconds) + " hdr " + kDegradedHeader + " yes\n";
    }
    return out;
}

std::string staticResponseRules(const api::StaticResponse& answer) {
    const auto marked = std::string(" if { res.hdr(") + kDegradedHeader + ") -m found }";
    // From 500 on, HAProxy's own counters have it as an error.
    const std::string count =
        answer.statusCode < 500
            ? "    http-after-response set-var(proc.static) var(proc.static),add(1)" + marked +
                  " !{ var(txn.home_check_at) -m found }\n"
            : "";
    return count + "    http-after-response set-status " + std::to_string(answer.statusCode) +
           marked + "\n    http-after-response del-header " + kDegradedHeader + "\n";
}

std::string breakerVariables() {
    std::string out;
    for (const char* name : {"window", "answers", "answers_before", "errors", "errors_before",
                             "open_until", "round_until", "probes", "good", "opened"}) {
        out += std::string("    set-var proc.") + name + " int(0)\n";
    }
    return out;
}

std::string breakerRules(const api::CircuitBreaker& breaker,
                         const std::optional<api::StaticResponse>& answer, int64_t requestSeconds) {
    // The weighed count is an estimate: half a request short of the minimum is the minimum.
    int64_t least = (breaker.minimumRequests * 2 - 1) * breaker.windowSeconds * 1000 / 2;
    return filled(withoutComments(kLoadbalancerHaproxyBreakerCfg),
                  {{"refuse", degradedAnswer(answer, breaker.openSeconds)},
                   {"window", milliseconds(breaker.windowSeconds)},
                   {"openFor", milliseconds(breaker.openSeconds)},
                   {"round", milliseconds(requestSeconds + 5)},
                   {"probes", std::to_string(breaker.halfOpenRequests)},
                   {"least", std::to_string(least)},
                   {"percent", std::to_string(breaker.errorRatePercent)}});
}

std::string breakerMetric() {
    return std::string(kLoadbalancerHaproxyCircuitCfg);
}

}  // namespace plan
