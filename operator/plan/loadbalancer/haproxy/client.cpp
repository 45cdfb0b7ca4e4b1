#include "plan/loadbalancer/haproxy/client.h"

#include <algorithm>
#include <map>

#include "base/text.h"
#include "plan/common/edge_key.h"
#include "plan/common/filled.h"
#include "plan/common/forwarded_headers.h"
#include "plan/common/rate_limits.h"
#include "plan/loadbalancer/haproxy/admission.h"
#include "plan/loadbalancer/haproxy/breaker.h"
#include "plan/loadbalancer/haproxy/dot_segments.h"
#include "plan/loadbalancer/haproxy/embedded.h"

namespace plan {
namespace {

// Returns the rules that take the client's address from X-Forwarded-For. Only the last `proxies`
// entries, which the trusted proxies added, count. The client can forge the earlier ones.
std::string trustedAddressRules(int64_t proxies) {
    if (proxies == 0) {
        return "";
    }
    const auto count = std::to_string(proxies);
    const auto rule = "    http-request set-src req.hdr_ip(x-forwarded-for,-" + count + ")\n";
    // If the header has fewer addresses than there are trusted proxies, use the first one, because
    // an Ingress controller may replace the list with a single address.
    const auto first =
        "    http-request set-src req.hdr_ip(x-forwarded-for,1) if "
        "{ req.hdr_cnt(x-forwarded-for) lt " +
        count + " }\n";
    return proxies == 1 ? rule : rule + first;
}

// Returns the rules that take the client's address from X-Real-IP if the request has the CDN edges'
// secret key. Other requests came directly from a client, as they do while no edge serves.
std::string edgeAddressRules() {
    return std::string("    http-request set-src req.hdr(x-real-ip) if ") +
           "{ req.hdr(x-edge-key) -m str \"${" + kEdgeKeyVariable + "}\" }\n" +
           "    http-request del-header x-edge-key\n";
}

// Returns the rules that set `txn.scheme` to the client's scheme. They read X-Forwarded-Proto,
// which a trusted proxy may have either replaced or appended to.
std::string trustedSchemeRules(int64_t proxies, bool tlsEndsInFront) {
    const std::string set = "    http-request set-var(txn.scheme) ";
    if (proxies == 0) {
        return set + (tlsEndsInFront ? "str(https)\n" : "str(http)\n");
    }
    const auto count = std::to_string(proxies);
    return set + "req.hdr(x-forwarded-proto,1)\n" + set + "req.hdr(x-forwarded-proto,-" + count +
           ")\n";
}

std::string withoutClaimsRules() {
    auto names =
        base::join(kOwnForwardedHeaders, "|") + "|" + base::join(kUntrustedForwardedHeaders, "|");
    std::ranges::replace(names, '-', '.');
    return filled(withoutComments(kLoadbalancerHaproxyClientClaimsCfg), {{"names", names}});
}

std::string methodCondition(const api::RateLimit& limit) {
    const auto methods = countedMethods(limit);
    return methods.empty() ? "" : " { method -i -m str " + base::join(methods, " ") + " }";
}

// Returns the rules that count a path with a `.` or `..` segment against the lowest rate limit,
// because such a path could lead anywhere.
std::string dotSegmentLimitRules(const std::vector<api::RateLimit>& limits) {
    std::multimap<double, size_t> byRate;
    for (size_t i = 0; i < limits.size(); ++i) {
        byRate.emplace(
            static_cast<double>(limits[i].requests) / static_cast<double>(limits[i].perSeconds), i);
    }
    std::string out;
    for (const auto& [rate, index] : byRate) {
        out += filled(
            "    http-request set-var(txn.limit) int({{index}}) if !limit_chosen{{methods}} "
            "dot_segment\n",
            {{"index", std::to_string(index)}, {"methods", methodCondition(limits[index])}});
    }
    return out;
}

}  // namespace

std::string clientAddressRules(const HaproxyModel& model) {
    const auto address = trustedAddressRules(model.trustedProxies.value_or(0)) +
                         (model.behindEdges ? edgeAddressRules() : "");
    if (!model.trustedProxies) {
        // The number of proxies in front is unknown, so the X-Forwarded headers are kept. Replacing
        // them would make all visitors behind the user's own Ingress look like one client.
        return address + withoutComments(kLoadbalancerHaproxyClientCfg);
    }
    return address + trustedSchemeRules(*model.trustedProxies, model.tlsEndsInFront) +
           (model.forwarding ? withoutComments(kLoadbalancerHaproxyClientRegionCfg) : "") +
           withoutClaimsRules();
}

std::string rateLimitRules(const HaproxyModel& model) {
    const auto& limits = model.resilience.rateLimits;
    if (limits.empty()) {
        return "";
    }
    auto out = filled(withoutComments(kLoadbalancerHaproxyRateLimitsCfg),
                      {{"dotSegment", dotSegmentPattern("|;")}});
    // The health path is exempt, because an edge or an outer load balancer would take a 429 for a
    // failed check.
    if (const auto path = distinctHealthPath(model.healthPath); !path.empty()) {
        out += "    acl limit_chosen path " + asArgument(path) + "\n";
    }
    out += dotSegmentLimitRules(limits);
    for (size_t i = 0; i < limits.size(); ++i) {
        out += filled(withoutComments(kLoadbalancerHaproxyRateLimitCfg),
                      {{"index", std::to_string(i)},
                       {"path", base::lowerCase(limits[i].path)},
                       {"methods", methodCondition(limits[i])},
                       {"requests", std::to_string(limits[i].requests)},
                       {"seconds", std::to_string(limits[i].perSeconds)},
                       {"counter", std::to_string(rateLimitCounter(model))}});
    }
    return out;
}

// Returns a stick table for each rate limit. A full table drops the least recently seen clients.
std::string rateLimitTables(const api::Resilience& resilience) {
    std::string out;
    for (size_t i = 0; i < resilience.rateLimits.size(); ++i) {
        out += filled(
            "backend limit.{{index}}\n"
            "    stick-table type ipv6 size 64k expire {{seconds}}s store "
            "http_req_rate({{seconds}}s)\n\n",
            {{"index", std::to_string(i)},
             {"seconds", std::to_string(resilience.rateLimits[i].perSeconds)}});
    }
    return out;
}

}  // namespace plan
