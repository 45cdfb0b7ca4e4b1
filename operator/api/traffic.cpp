#include "api/traffic.h"

#include <algorithm>

namespace api {
namespace {

constexpr size_t kMaxZones = 16;
// A Service's name has at most 63 characters, five of them are "-web-".
constexpr size_t kMaxNames = 58;
// It has to fit into one of HAProxy's buffers (16 KiB), beside headers. 4096 characters of any
// script in use do, of emoji three quarters.
constexpr size_t kMostAnswerBytes = 12288;

bool validZoneName(const std::string& name) {
    auto fits = [](char c) { return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9'); };
    return !name.empty() && fits(name.front()) && fits(name.back()) &&
           std::all_of(name.begin(), name.end(), [&](char c) { return fits(c) || c == '-'; });
}

bool validHost(const std::string& host) {
    size_t begin = 0;
    while (begin <= host.size()) {
        size_t end = std::min(host.find('.', begin), host.size());
        if (end - begin > 63 || !validZoneName(host.substr(begin, end - begin))) {
            return false;
        }
        begin = end + 1;
    }
    return true;
}

bool validWildcard(const std::string& host) {
    return validHost(host.starts_with("*.") ? host.substr(2) : host);
}

void readExposure(Fields& from, LoadBalancer& out) {
    from.oneOf("exposure", out.exposure,
               {{"ClusterIP", Exposure::ClusterIP},
                {"LoadBalancer", Exposure::LoadBalancer},
                {"Ingress", Exposure::Ingress},
                {"Gateway", Exposure::Gateway}},
               "How requests from outside come in. `ClusterIP`: not at all. `LoadBalancer`: the "
               "platform gives the public Service an address, for plain HTTP on port 80. "
               "`Ingress`: an Ingress for `host`. `Gateway`: a Gateway and an HTTPRoute of the "
               "Gateway API for `host`; the cluster must have that API.");
    from.text("host", out.host, {1, 253}, "The DNS name that `Ingress` and `Gateway` answer to.");
    from.texts(
        "hosts", out.hosts, 16, 253,
        "Further names that they answer to, as `www.shop.example`; `*.shop.example` stands "
        "for every name with one more part. The certificate has to be good for all of them.");
    from.different("hosts", out.hosts);
    from.text("tlsSecretName", out.tlsSecretName, {1, 253},
              "A Secret of the same namespace (type kubernetes.io/tls) with the certificate for "
              "`host`. With it requests come by HTTPS. A Gateway sends plain HTTP there; whether "
              "an Ingress does is a setting of its controller.");
    from.rule(out.host.empty() || validHost(out.host),
              "`host` must be a DNS name in lower case, for example `shop.example.com`",
              {"self.matches('^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?([.][a-z0-9]([-a-z0-9]{0,61}[a-z0-"
               "9])?)*$')",
               "host"});
    bool byName = out.exposure == Exposure::Ingress || out.exposure == Exposure::Gateway;
    from.rule(byName == !out.host.empty(),
              "`host` must be set when `exposure` is `Ingress` or `Gateway`, and may not be set "
              "otherwise",
              {"(self.exposure in ['Ingress', 'Gateway']) == has(self.host)"});
    from.rule(std::all_of(out.hosts.begin(), out.hosts.end(), validWildcard),
              "`hosts` must be DNS names in lower case, for example `www.shop.example`; "
              "only the first part may be `*`",
              {"self.matches('^([*][.])?[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?([.][a-z0-9]([-a-z0-9]{0,"
               "61}[a-z0-9])?)*$')",
               "hosts[]"});
    from.rule(std::find(out.hosts.begin(), out.hosts.end(), out.host) == out.hosts.end() ||
                  out.hosts.empty(),
              "`hosts` may not have `host` again, and needs one: remove it there, or set "
              "`host`",
              {"!has(self.hosts) || size(self.hosts) == 0 || (has(self.host) && "
               "!(self.host in self.hosts))"});
    readAnnotations(from, out.annotations,
                    "Annotations of the object by which requests come in, for its controller: of "
                    "the Ingress or the Gateway (of the HTTPRoute, where the Gateway is shared), "
                    "else of the public Service.");
    from.rule(byName || out.tlsSecretName.empty(),
              "`tlsSecretName` may only be set when `exposure` is `Ingress` or `Gateway`",
              {"self.exposure in ['Ingress', 'Gateway'] || !has(self.tlsSecretName)"});
}

void readBreaker(Fields& from, CircuitBreaker& out) {
    from.integer("errorRatePercent", out.errorRatePercent, 1, 100,
                 "Opens when this share of the answers within the window are errors, in percent.");
    from.integer("windowSeconds", out.windowSeconds, 1, 300,
                 "The window in which answers are counted, in seconds.");
    from.integer("minimumRequests", out.minimumRequests, 1, 100000,
                 "With fewer answers within the window it does not open.");
    from.integer("openSeconds", out.openSeconds, 1, 3600,
                 "How long it stays open before it lets probes through, in seconds.");
    from.integer("halfOpenRequests", out.halfOpenRequests, 1, 100,
                 "So many requests are let through as probes; it closes when all of them succeed "
                 "and opens again when one fails.");
}

void readBulkhead(Fields& from, Bulkhead& out) {
    from.require("maxConcurrentRequests", "say how many requests a pod may work on");
    from.integer(
        "maxConcurrentRequests", out.maxConcurrentRequests, 2, 100000,
        "Requests that one web pod works on at a time. Each HAProxy pod has its share of them.");
    from.integer("maxPendingRequests", out.maxPendingRequests, 0, 100000,
                 "Requests that wait for a web pod; further ones are refused at once. Each HAProxy "
                 "pod has its share of them.");
}

void readRetry(Fields& from, Retry& out) {
    from.integer("attempts", out.attempts, 1, 10, "How often a request is tried again.");
    from.integer("baseMilliseconds", out.baseMilliseconds, 0, 10000,
                 "The wait before the first retry, in milliseconds; before each further one twice "
                 "as long. A random part of up to a half is taken off, so that many do not come at "
                 "once. 0 tries again at once.");
    from.integer("maxMilliseconds", out.maxMilliseconds, 0, 60000,
                 "The longest wait before a retry, in milliseconds.");
    from.integer("budgetPercent", out.budgetPercent, 1, 100,
                 "Retries may add this much to the requests in the long run, in percent.");
    from.rule(out.baseMilliseconds <= out.maxMilliseconds,
              "`baseMilliseconds` must not be greater than `maxMilliseconds` (1000 when not "
              "given): the first wait would be above the longest",
              {"self.baseMilliseconds <= self.maxMilliseconds"});
}

void readAnswer(Fields& from, StaticResponse& out) {
    from.integer("statusCode", out.statusCode, 200, 599, "Status of the answer.");
    from.text("body", out.body, {0, 4096}, "Text of the answer.");
    from.rule(out.body.size() <= kMostAnswerBytes,
              "`body` may not be longer than 12288 bytes in UTF-8: a load balancer could not give "
              "it out; shorten it",
              {"size(bytes(self)) <= 12288", "body"});
    from.integer("retryAfterSeconds", out.retryAfterSeconds, 0, 86400,
                 "When clients may ask again (Retry-After), in seconds; 0 says nothing of it.");
}

}  // namespace

void readZones(Fields& spec, const std::string& appName, std::vector<Zone>& out) {
    spec.list("zones", {.most = kMaxZones, .key = "name"},
              "The zones that pods run in: each gets its share by weight, in a Deployment of its "
              "own that is bound to it. A zone that has lost all its pods while the others are "
              "whole has its share with them until it is back. Requests that a Service leads to "
              "web pods or to edges stay in their zone while it has some; a load balancer spreads "
              "them over the pods of all zones. Without it pods spread softly over what there is.",
              [&](Fields& item) {
                  Zone zone;
                  item.requiredText(
                      "name", zone.name, {1, kMaxNames},
                      "name the zone as its nodes do in topology.kubernetes.io/zone",
                      "The zone, as its nodes name it in the label topology.kubernetes.io/zone.");
                  item.integer("weight", zone.weight, 0, 1000,
                               "Its share of pods and of traffic, beside the weights of the "
                               "others. 0 drains the zone: first the other zones get its share of "
                               "pods, then its traffic goes, then its pods.");
                  item.rule(validZoneName(zone.name),
                            "`name` of a zone must consist of lower-case letters, digits or '-', "
                            "and begin and end with a letter or digit",
                            {"self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')", "name"});
                  item.rule(appName.size() + zone.name.size() <= kMaxNames, kLongZoneNames,
                            kSaidElsewhere);
                  out.push_back(std::move(zone));
              });
    spec.rule(
        out.empty() || activeZones(out) > 0,
        "at least one of `zones` must have a `weight` above 0: with all of them drained nothing "
        "would serve",
        {"size(self) == 0 || self.exists(zone, !has(zone.weight) || zone.weight > 0)", "zones"});
}

void readLoadBalancer(Fields& spec, LoadBalancer& out) {
    spec.object(
        "loadBalancer",
        "How requests come to the web tier. A plain Service, until `algorithm` or a clause of "
        "`resilience` is set: then HAProxy pods stand in front of the web pods.",
        [&](Fields& from) {
            from.text("image", out.image, {1, 512},
                      "HAProxy 2.6 or later, with a port above 1023, a user that is not root, and "
                      "a shell.");
            if (out.image == kFormerHaproxyImage) {
                out.image = kHaproxyImage;
            }
            from.oneOf(
                "algorithm", out.algorithm,
                {{"RoundRobin", Algorithm::RoundRobin},
                 {"WeightedRoundRobin", Algorithm::WeightedRoundRobin},
                 {"LeastConnections", Algorithm::LeastConnections},
                 {"SourceIPHash", Algorithm::SourceIPHash}},
                "How a web pod is chosen. `RoundRobin`: one after the other. `WeightedRoundRobin`: "
                "first a zone by its weight, then its pods one after the other. "
                "`LeastConnections`: the one with the fewest requests under way. `SourceIPHash`: a "
                "client keeps its pod; a pod that comes or goes moves few clients. With `exposure: "
                "LoadBalancer` only nodes with a pod of the outermost tier then take requests from "
                "outside (`externalTrafficPolicy: Local`): others hide who asks.");
            from.integer("replicas", out.replicas, 2, 32, "How many HAProxy pods.");
            readResources(from, out.resources,
                          "What each HAProxy pod asks for and may use. What is not given is 100m "
                          "cpu and 64Mi memory, with limits of 2 cpu and 512Mi memory, or of the "
                          "request if that is larger.");
            readOverrides(from, out.overrides,
                          "What is put onto the HAProxy pods beyond the fields above.");
            readExposure(from, out);
        });
}

void readResilience(Fields& spec, const LoadBalancer& loadBalancer, Resilience& out) {
    spec.object(
        "resilience",
        "What the HAProxy pods do when web pods are slow, fail or have too much to do.",
        [&](Fields& from) {
            from.integer("timeoutSeconds", out.timeoutSeconds, 1, 3600,
                         "How long a web pod may take for its answer, and a request may wait for a "
                         "pod, in seconds; 60 when not given.");
            from.object(
                "circuitBreaker",
                "Answers at once, without asking the web tier, while too many of its answers are "
                "errors (500 and above, or none). Each HAProxy pod judges by the requests it has "
                "seen itself.",
                [&](Fields& breaker) { readBreaker(breaker, out.circuitBreaker.emplace()); });
            from.object("bulkhead", "Bounds what the web tier has to work on at a time.",
                        [&](Fields& bulkhead) { readBulkhead(bulkhead, out.bulkhead.emplace()); });
            from.object("retry",
                        "Asks another web pod when one answers 500, 502, 503 or 504, or breaks off "
                        "without an answer. Only GET, HEAD, OPTIONS, PUT, DELETE and TRACE, and "
                        "within `timeoutSeconds` of its arrival. A pod that does not even accept "
                        "the connection is passed over for every method, at once.",
                        [&](Fields& retry) { readRetry(retry, out.retry.emplace()); });
            from.object("degradation", "What is answered when the web tier cannot be asked.",
                        [&](Fields& degradation) {
                            degradation.object("staticResponse", "One answer for every request.",
                                               [&](Fields& answer) {
                                                   readAnswer(answer, out.staticResponse.emplace());
                                               });
                        });
            from.rule(!out.retry || !out.timeoutSeconds ||
                          out.retry->baseMilliseconds < *out.timeoutSeconds * 1000,
                      "`retry.baseMilliseconds` must be less than `timeoutSeconds`: no retry would "
                      "begin in time",
                      {"!has(self.retry) || !has(self.timeoutSeconds) || "
                       "self.retry.baseMilliseconds < self.timeoutSeconds * 1000"});
            from.rule(
                !out.bulkhead || !out.circuitBreaker ||
                    out.circuitBreaker->halfOpenRequests <= out.bulkhead->maxConcurrentRequests,
                "`circuitBreaker.halfOpenRequests` must not be greater than "
                "`bulkhead.maxConcurrentRequests`: probes would wait for each other",
                {"!has(self.bulkhead) || !has(self.circuitBreaker) || "
                 "self.circuitBreaker.halfOpenRequests <= self.bulkhead.maxConcurrentRequests"});
        });
    spec.rule(!out.bulkhead || out.bulkhead->maxConcurrentRequests >= loadBalancer.replicas,
              "`resilience.bulkhead.maxConcurrentRequests` must not be less than "
              "`loadBalancer.replicas`: each load balancer needs a share of at least one",
              {"!has(self.resilience) || !has(self.resilience.bulkhead) || "
               "self.resilience.bulkhead.maxConcurrentRequests >= (has(self.loadBalancer) ? "
               "self.loadBalancer.replicas : 2)"});
}

int64_t activeZones(const std::vector<Zone>& zones) {
    return std::count_if(zones.begin(), zones.end(),
                         [](const Zone& zone) { return zone.weight > 0; });
}

}  // namespace api
