#include "api/traffic.h"

#include <algorithm>

#include "api/pattern.h"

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
               "How the application is exposed outside the cluster. `ClusterIP`: not exposed. "
               "`LoadBalancer`: the platform assigns the public Service an address, for plain HTTP "
               "on port 80. `Ingress`: an Ingress for `host`. `Gateway`: a Gateway and an "
               "HTTPRoute for `host`; requires the Gateway API.");
    from.naming(Names::Host)
        .text("host", out.host, {1, 253}, "DNS name that the Ingress or Gateway serves.");
    from.naming(Names::Host)
        .texts("hosts", out.hosts, 16, 253,
               "Additional DNS names to serve, such as `www.shop.example`. The wildcard in "
               "`*.shop.example` matches one label. The certificate must be valid for all names.");
    from.different("hosts", out.hosts);
    from.naming(Names::Secret)
        .text("tlsSecretName", out.tlsSecretName, {1, 253},
              "Secret of type kubernetes.io/tls in the same namespace, with the certificate for "
              "`host`. Enables HTTPS. A Gateway redirects HTTP to HTTPS; for an Ingress, that "
              "depends on the controller's settings.");
    from.boolean("externalTLS", out.externalTLS,
                 "Whether the platform ends TLS. The public URL is then HTTPS without "
                 "`tlsSecretName`, and so is `X-Forwarded-Proto` if no proxy is in front.");
    from.rule(out.host.empty() || validHost(out.host),
              "`host` must be a DNS name in lower case, for example `shop.example.com`",
              {"self.matches('^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?([.][a-z0-9]([-a-z0-9]{0,61}[a-z0-"
               "9])?)*$')",
               "host"});
    bool byName = out.behindController();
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
                    "Annotations for the controller that exposes the application. They are set on "
                    "the Ingress or Gateway (on the HTTPRoute if the Gateway is shared), or "
                    "otherwise on the public Service.");
    from.rule(byName || out.tlsSecretName.empty(),
              "`tlsSecretName` may only be set when `exposure` is `Ingress` or `Gateway`",
              {"self.exposure in ['Ingress', 'Gateway'] || !has(self.tlsSecretName)"});
}

void readForCloudBalancers(Fields& from, LoadBalancer& out) {
    from.object("service", "The public Service.", [&](Fields& service) {
        service.oneOf("type", out.nodePort, {{"ClusterIP", false}, {"NodePort", true}},
                      "Its type behind an Ingress or Gateway. Some controllers need `NodePort`.");
        readAnnotations(service, out.serviceAnnotations, "Its annotations.");
    });
    from.rule(
        !out.nodePort || out.behindController(),
        "`service.type` may only be `NodePort` when `exposure` is `Ingress` or `Gateway`",
        {"!has(self.service) || self.service.type != 'NodePort' || self.exposure in ['Ingress', "
         "'Gateway']"});
    from.text("healthPath", out.healthPath, {2, 128},
              "Path that HAProxy pods and edges answer with 200 on their serving port, for the "
              "health check of a cloud load balancer. Their readiness probes use it too. Requests "
              "for it do not reach the application.");
    requirePattern(from, "healthPath", out.healthPath, "^(/[-_A-Za-z0-9][-._A-Za-z0-9]*)+$",
                   "must be a path of letters, digits, '-', '_' and '.', such as /lb-health");
    from.integer("trustedProxies", out.trustedProxies, 0, 8,
                 "Number of addresses that proxies in front of the application append to "
                 "`X-Forwarded-For`. The first of them is the client's. Defaults to 1 behind an "
                 "Ingress or Gateway, and to 0 with `exposure: LoadBalancer`. Without it, "
                 "`ClusterIP` passes on the forwarded headers of any caller.");
    from.integer("drainSeconds", out.drainSeconds, 1, 300,
                 "How long an HAProxy pod or an edge keeps serving after it was told to stop, in "
                 "seconds. A cloud load balancer has to drop the pod in that time. With "
                 "`exposure: LoadBalancer`, it is at least 30.");
}

void readBreaker(Fields& from, CircuitBreaker& out) {
    from.integer("errorRatePercent", out.errorRatePercent, 1, 100,
                 "Percentage of error responses within the window that opens the breaker.");
    from.integer("windowSeconds", out.windowSeconds, 1, 300,
                 "Window over which responses are counted, in seconds.");
    from.integer("minimumRequests", out.minimumRequests, 1, 100000,
                 "Minimum number of responses within the window before the breaker can open.");
    from.integer("openSeconds", out.openSeconds, 1, 3600,
                 "How long the breaker stays open before it allows trial requests, in seconds.");
    from.integer(
        "halfOpenRequests", out.halfOpenRequests, 1, 100,
        "Number of trial requests. The breaker closes if all succeed, and reopens if one fails.");
}

void readBulkhead(Fields& from, Bulkhead& out) {
    from.require("maxConcurrentRequests", "say how many requests a pod may work on");
    from.integer("maxConcurrentRequests", out.maxConcurrentRequests, 2, 100000,
                 "Maximum number of concurrent requests per web pod. The limit is divided among "
                 "the HAProxy pods.");
    from.integer("maxPendingRequests", out.maxPendingRequests, 0, 100000,
                 "Maximum number of requests waiting for a web pod; more are rejected immediately. "
                 "The limit is divided among the HAProxy pods.");
    from.integer("maxWaitMilliseconds", out.maxWaitMilliseconds, 10, 3600000,
                 "Longest wait for a web pod, after which a request is rejected. A short one, such "
                 "as 500, keeps overloaded pods from working for visitors who have left. "
                 "`timeoutSeconds` applies if it is shorter, or if this is not set.");
    from.oneOf("order", out.fair, {{"Arrival", false}, {"Fair", true}},
               "Which waiting request is served next. `Arrival`: the oldest. `Fair`: clients with "
               "few requests in flight and a cookie or `Authorization` go first, and the others "
               "get 429 before the queue is full.");
}

void readRetry(Fields& from, Retry& out) {
    from.integer("attempts", out.attempts, 1, 10, "Maximum number of retries per request.");
    from.integer("baseMilliseconds", out.baseMilliseconds, 0, 10000,
                 "Backoff before the first retry, in milliseconds. It doubles with each retry, "
                 "minus up to 50% random jitter to spread retries out. 0 retries immediately.");
    from.integer("maxMilliseconds", out.maxMilliseconds, 0, 60000,
                 "Maximum backoff before a retry, in milliseconds.");
    from.integer("budgetPercent", out.budgetPercent, 1, 100,
                 "Long-term limit on retries, as a percentage of requests.");
    from.rule(out.baseMilliseconds <= out.maxMilliseconds,
              "`baseMilliseconds` must not be greater than `maxMilliseconds` (1000 when not "
              "given): the first wait would be above the longest",
              {"self.baseMilliseconds <= self.maxMilliseconds"});
}

void readRateLimit(Fields& from, RateLimit& out) {
    from.requiredText("path", out.path, {1, 256}, "name the beginning of the paths, such as /login",
                      "Prefix of the paths that count, in any letter case.");
    requirePattern(from, "path", out.path, "^/[-/._~+@:,=A-Za-z0-9]*$",
                   "must be the beginning of a path without a wildcard, such as /login");
    from.words("methods", out.methods, {"GET", "HEAD", "POST", "PUT", "PATCH", "DELETE", "OPTIONS"},
               "Methods that count. Defaults to all. GET includes HEAD.");
    from.require("requests", "say how many requests a client may send");
    from.integer("requests", out.requests, 1, 1000000,
                 "Number of requests that one HAProxy pod admits from a client in `perSeconds`.");
    from.integer("perSeconds", out.perSeconds, 1, 86400,
                 "Length of the sliding window, in seconds.");
}

void readAnswer(Fields& from, StaticResponse& out) {
    from.integer("statusCode", out.statusCode, 200, 599, "HTTP status code of the response.");
    from.text("body", out.body, {0, 4096}, "Body of the response.");
    from.rule(out.body.size() <= kMostAnswerBytes,
              "`body` may not be longer than 12288 bytes in UTF-8: a load balancer could not send "
              "it; shorten it",
              {"size(bytes(self)) <= 12288", "body"});
    from.integer("retryAfterSeconds", out.retryAfterSeconds, 0, 86400,
                 "Value of the Retry-After header, in seconds. 0 omits the header.");
}

}  // namespace

void readZones(Fields& spec, const std::string& appName, std::vector<Zone>& out) {
    spec.list("zones", out, {.most = kMaxZones, .key = "name"},
              "Zones that the pods run in. Each gets a share of the pods by weight, in its own "
              "Deployment pinned to the zone. If a zone loses all its pods while the others are "
              "healthy, they take over its share until it recovers. Services route requests to web "
              "pods or edges in the same zone while it has any; a load balancer spreads them over "
              "all zones. If unset, pods are spread on a best-effort basis.",
              [&](Fields& item, Zone& zone) {
                  item.requiredText(
                      "name", zone.name, {1, kMaxNames},
                      "name the zone as its nodes do in topology.kubernetes.io/zone",
                      "Name of the zone, as in the node label topology.kubernetes.io/zone.");
                  item.integer("weight", zone.weight, 0, 1000,
                               "Share of pods and traffic, relative to the weights of the other "
                               "zones. 0 drains the zone: the other zones scale up, then the "
                               "traffic moves, then the zone's pods are deleted.");
                  item.rule(validZoneName(zone.name),
                            "`name` of a zone must consist of lower-case letters, digits or '-', "
                            "and begin and end with a letter or digit",
                            {"self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')", "name"});
                  item.rule(appName.size() + zone.name.size() <= kMaxNames, kLongZoneNames,
                            kCheckedElsewhere);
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
        "How requests reach the web tier. By default, a plain Service routes them. Setting "
        "`algorithm` or a field of `resilience` puts HAProxy pods in front of the web pods.",
        [&](Fields& from) {
            from.text(
                "image", out.image, {1, 512},
                "Container image with HAProxy 2.6, 3.0, 3.2 or 3.4 and a shell. It must run as a "
                "non-root user, on a port above 1023.");
            from.oneOf(
                "algorithm", out.algorithm,
                {{"RoundRobin", Algorithm::RoundRobin},
                 {"WeightedRoundRobin", Algorithm::WeightedRoundRobin},
                 {"LeastConnections", Algorithm::LeastConnections},
                 {"SourceIPHash", Algorithm::SourceIPHash}},
                "How a web pod is chosen. `RoundRobin`: each pod in turn. `WeightedRoundRobin`: a "
                "zone by weight, then each of its pods in turn. `LeastConnections`: the pod with "
                "the fewest requests in flight. `SourceIPHash`: the same pod for each client; "
                "adding or removing a pod moves few clients.");
            from.integer("replicas", out.replicas, 2, 32, "Number of HAProxy pods.");
            from.boolean("outlierDetection", out.outlierDetection,
                         "Replaces web and HAProxy pods that serve far worse than their peers.");
            readResources(
                from, out.resources,
                "Resource requests and limits of each HAProxy pod. Requests default to "
                "100m CPU and 64Mi memory; limits to 2 CPUs and 2Gi (4Gi with a `retry` that has a "
                "backoff), or to the request "
                "if that is larger. The memory limit decides how many clients a pod admits.");
            readOverrides(from, out.overrides, "Additional settings for the HAProxy pods.");
            readExposure(from, out);
            readForCloudBalancers(from, out);
        });
}

void readResilience(Fields& spec, const LoadBalancer& loadBalancer, Resilience& out) {
    spec.object(
        "resilience", "How the HAProxy pods handle slow, failing or overloaded web pods.",
        [&](Fields& from) {
            from.integer("timeoutSeconds", out.timeoutSeconds, 1, 3600,
                         "How long a web pod may take to respond, and how long a request may wait "
                         "for a pod, in seconds. Defaults to 60.");
            from.object(
                "circuitBreaker",
                "Responds immediately, without forwarding to the web tier, while its error rate is "
                "too high. An error is a status of 500 or above, or no response. Each HAProxy pod "
                "counts only its own requests.",
                [&](Fields& breaker) { readBreaker(breaker, out.circuitBreaker.emplace()); });
            from.object("bulkhead", "Limits the number of concurrent requests to the web tier.",
                        [&](Fields& bulkhead) { readBulkhead(bulkhead, out.bulkhead.emplace()); });
            from.object(
                "retry",
                "Retries a request on another web pod after a 500, 502, 503 or 504, or if the "
                "connection closes without a response. Applies only to GET, HEAD, OPTIONS, PUT, "
                "DELETE and TRACE, within `timeoutSeconds` of the request's arrival. A pod that "
                "does not accept the connection is skipped immediately, for every method.",
                [&](Fields& retry) { readRetry(retry, out.retry.emplace()); });
            from.list("rateLimits", out.rateLimits, {.most = 8},
                      "Limits for each client address, beyond which requests get status 429. The "
                      "first that matches a request applies.",
                      readRateLimit);
            from.object(
                "degradation", "Fallback for when the web tier is unavailable.",
                [&](Fields& degradation) {
                    degradation.object(
                        "staticResponse", "Fixed response returned for every request.",
                        [&](Fields& answer) { readAnswer(answer, out.staticResponse.emplace()); });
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
