#include "api/scalable_app.h"

#include <algorithm>
#include <set>

#include "api/fields.h"

namespace api {
namespace {

constexpr int64_t kMaxReplicas = 1000;
constexpr size_t kMaxName = 40;

bool isOneOf(char c, const char* others) {
    return std::string(others).find(c) != std::string::npos;
}
bool isLower(char c) {
    return c >= 'a' && c <= 'z';
}
bool isDigit(char c) {
    return c >= '0' && c <= '9';
}
bool isLetter(char c) {
    return isLower(c) || (c >= 'A' && c <= 'Z');
}

bool validAppName(const std::string& name) {
    return !name.empty() && name.size() <= kMaxName && isLower(name.front()) &&
           name.back() != '-' && std::all_of(name.begin(), name.end(), [](char c) {
               return isLower(c) || isDigit(c) || c == '-';
           });
}

// What a URL's path and query may have, without what ends a word of a proxy's configuration.
bool validHealthPath(const std::string& path) {
    return path.starts_with('/') && std::all_of(path.begin(), path.end(), [](char c) {
               return isLetter(c) || isDigit(c) || isOneOf(c, "-._~!&()*+,=:@%/?");
           });
}

void readAutoscaling(Fields& from, Autoscaling& out) {
    from.integer("minReplicas", out.minReplicas, 1, kMaxReplicas, "Never fewer pods than this.");
    from.require("maxReplicas", "say how many pods there may be at most");
    from.integer("maxReplicas", out.maxReplicas, 1, kMaxReplicas, "Never more pods than this.");
    from.integer("targetCPUUtilizationPercent", out.targetCPUUtilizationPercent, 1, 100,
                 "The use of cpu, in percent of the request, that scaling aims at.");
    from.integer("scaleDownStabilizationSeconds", out.scaleDownStabilizationSeconds, 0, 3600,
                 "Load must have been low for this long before pods are removed, in seconds.");
    from.rule(out.minReplicas <= out.maxReplicas,
              "`minReplicas` must not be greater than `maxReplicas`: raise `maxReplicas` or lower "
              "`minReplicas`",
              {"self.minReplicas <= self.maxReplicas"});
}

// They end up in the configuration of proxies, where a line break would begin a directive.
void readHealthHeaders(Fields& health, std::vector<NameValue>& out) {
    health.list(
        "headers", {.most = 8, .key = "name"},
        "HTTP headers of every health check: Kubernetes' probes, the load balancer's and the "
        "edge's. Set `Host` for an application that checks it, such as Django.",
        [&](Fields& item) {
            auto& header = out.emplace_back();
            item.requiredText("name", header.name, {1, 64}, "name the header, for example `Host`",
                              "Name of the header.");
            item.requiredText("value", header.value, {1, 1024}, "give it a value",
                              "Value of the header.");
            item.rule(std::all_of(header.name.begin(), header.name.end(),
                                  [](char c) { return isLetter(c) || isDigit(c) || c == '-'; }),
                      "`name` of a header must consist of letters, digits and '-'",
                      {"self.matches('^[A-Za-z0-9-]+$')", "name"});
            item.rule(std::all_of(header.value.begin(), header.value.end(),
                                  [](char c) { return c >= ' ' && c <= '~'; }),
                      "`value` of a header must be one line of printable ASCII characters",
                      {"self.matches('^[ -~]+$')", "value"});
        });
}

void readHealth(Fields& web, Health& out) {
    static const std::string kPathRule =
        "`path` must begin with '/' and consist of letters, digits and -._~!&()*+,=:@%/? ; write "
        "any other character as '%' and two hexadecimal digits";
    web.object(
        "health",
        "How the application says that it can serve. An answer of 200 to 399 makes a pod ready; a "
        "pod that stays silent for a minute is restarted. The answer should speak of this process "
        "only, not of what it depends on.",
        [&](Fields& from) {
            from.text("path", out.path, {1, 1024}, "The path that is asked with HTTP GET.");
            from.serverRule(kPathRule,
                            {"self.matches('^/[A-Za-z0-9._~!&()*+,=:@%/?-]*$')", "path"});
            if (!validHealthPath(out.path)) {
                from.problem().add(from.pathOf("path") + ": Invalid value: " +
                                   base::dumpJson(out.path) + ": " + kPathRule);
            }
            from.text("livenessPath", out.livenessPath, {1, 1024},
                      "A path that says that the process lives, where `path` says more. Then only "
                      "this one has a pod restarted, and only `path` takes it out of traffic.");
            from.rule(out.livenessPath.empty() || validHealthPath(out.livenessPath),
                      "`livenessPath` must begin with '/' and consist of letters, digits and "
                      "-._~!&()*+,=:@%/?",
                      {"self.matches('^/[A-Za-z0-9._~!&()*+,=:@%/?-]*$')", "livenessPath"});
            from.integer("startupSeconds", out.startupSeconds, 1, 3600,
                         "How long a pod may take to give its first good answer, in seconds.");
            readHealthHeaders(from, out.headers);
        },
        Absent::AllDefaults);
}

void readWeb(Fields& from, Web& out) {
    from.requiredText(
        "image", out.image, {1, 512}, "name the container image of the application",
        "The container image. It must answer HTTP on `port` and have a numeric USER other than "
        "root, unless `spec.runAsUser` is set.");
    from.rule(out.image.find_first_of(" \t\r\n\v\f") == std::string::npos,
              "`image` must be an image reference without spaces, for example `shop:1`",
              {"!self.matches('[[:space:]]')", "image"});
    from.texts("command", out.command, 64, 4096, "Replaces the image's entry point.");
    from.texts("args", out.args, 64, 4096,
               "Arguments of the command, or of the image's entry point.");
    from.integer(
        "port", out.port, 1, 65535,
        "The port that the application listens on. Use one above 1023, it does not run as root.");
    readPorts(from, out.ports);
    readEnv(from, out.env);
    readEnvFrom(from, out.parts.envFrom);
    readVolumes(from, out.parts.volumes);
    readFurtherContainers(from, out.parts);
    readResources(
        from, out.resources,
        "What each pod asks for and may use. With `autoscaling` and no request for cpu, 100m is "
        "asked for: the autoscaler measures use against the request. Pods that run get other "
        "amounts of cpu and memory in place, where the cluster can; else the tier rolls.");
    from.integer("replicas", out.replicas, 0, kMaxReplicas,
                 "How many pods, when there is no `autoscaling`. 2 when neither is given (see "
                 "`status.effective`). `kubectl scale` changes it where it is set.");
    from.object("autoscaling", "Adds and removes pods by their use of cpu.",
                [&](Fields& scaling) { readAutoscaling(scaling, out.autoscaling.emplace()); });
    from.rule(!(out.replicas && out.autoscaling),
              "`replicas` may not be set together with `autoscaling`: remove one of them",
              {"!(has(self.replicas) && has(self.autoscaling))"});
    readHealth(from, out.health);
    from.integer("drainSeconds", out.drainSeconds, 0, 3600,
                 "How long a pod that is to go still serves while traffic is led away from it, in "
                 "seconds. Only then it gets SIGTERM, and 30 more seconds to finish.");
    from.boolean("restartOnConfigChange", out.restartOnConfigChange,
                 "Whether a changed ConfigMap that web pods or workers use reaches them by a "
                 "rollout. A changed Secret does so too, where the operator may watch Secrets.");
    readOverrides(from, out.overrides, "What is put onto the pods beyond the fields above.");
}

// The autoscaler of each zone keeps at least one pod.
bool fitsZones(const ScalableApp& app) {
    return !app.web.autoscaling || app.web.autoscaling->maxReplicas >= activeZones(app.zones);
}

bool saysHowBalancersAre(Fields& spec, const LoadBalancer& read) {
    const auto* given = spec.find("loadBalancer");
    return read.replicas != LoadBalancer().replicas ||
           (given != nullptr && (given->contains("resources") || given->contains("overrides")));
}

void readSpec(Fields& spec, ScalableApp& out) {
    spec.oneOf("management", out.management,
               {{"Manage", Management::Manage}, {"Observe", Management::Observe}},
               "`Manage` makes and repairs the objects of this application. `Observe` touches "
               "nothing and only reports a status: `Paused` is True, and `Ready` False while "
               "something is not as the spec asks for it.");
    spec.oneOf("deletionPolicy", out.deletionPolicy,
               {{"Retain", DeletionPolicy::Retain}, {"Delete", DeletionPolicy::Delete}},
               "What happens to the volumes of databases, caches and queues when their clause, or "
               "the application, is removed: with `Retain` they stay, and a tier of the same name "
               "finds its data again.");
    spec.integer("progressDeadlineSeconds", out.progressDeadlineSeconds, 30, 86400,
                 "How long a step towards the spec may take before the application counts as "
                 "stalled, in seconds.");
    readEnv(spec, out.env,
            "Environment variables of every process: web, workers, migration and jobs. A variable "
            "of the same name in a process's own `env` wins.");
    readEnvFrom(spec, out.envFrom);
    spec.integer("runAsUser", out.runAsUser, 1, 2147483647,
                 "The numeric user ID of every process: web, workers, migration and jobs. Needed "
                 "when the image's USER is a name, such as `node`, or root.");
    spec.require("web", "describe the web tier, at least its `image`");
    spec.object("web", "The stateless web tier. Any pod answers any request.",
                [&](Fields& web) { readWeb(web, out.web); });
    readZones(spec, out.name, out.zones);
    readLoadBalancer(spec, out.loadBalancer);
    readResilience(spec, out.loadBalancer, out.resilience);
    readCdn(spec, out.cdn);
    readGeo(spec, out.geo);
    readDatabase(spec, out.database);
    readCache(spec, out.cache);
    readQueue(spec, out.queue);
    readWorkers(spec, out.queue, out.workers);
    readMigration(spec, out.migration);
    readJobs(spec, out.name, out.jobs);
    spec.rule(out.hasLoadBalancerTier() || !saysHowBalancersAre(spec, out.loadBalancer),
              "`replicas`, `resources` and `overrides` of `loadBalancer` are about HAProxy pods, "
              "and there are none: set `loadBalancer.algorithm` too, or remove them",
              {"!has(self.loadBalancer) || has(self.loadBalancer.algorithm) || "
               "(self.loadBalancer.replicas == 2 && !has(self.loadBalancer.resources) && "
               "!has(self.loadBalancer.overrides)) || (has(self.resilience) && "
               "(has(self.resilience.timeoutSeconds) || has(self.resilience.circuitBreaker) || "
               "has(self.resilience.bulkhead) || has(self.resilience.retry) || "
               "(has(self.resilience.degradation) && "
               "has(self.resilience.degradation.staticResponse))))"});
    spec.rule(
        out.loadBalancer.algorithm != Algorithm::WeightedRoundRobin || !out.zones.empty(),
        "`loadBalancer.algorithm: WeightedRoundRobin` needs `zones`: it goes by their weights",
        {"!has(self.loadBalancer) || !has(self.loadBalancer.algorithm) || "
         "self.loadBalancer.algorithm != 'WeightedRoundRobin' || (has(self.zones) && "
         "size(self.zones) > 0)"});
    spec.rule(fitsZones(out),
              "`web.autoscaling.maxReplicas` must not be less than the number of `zones` with a "
              "`weight` above 0: raise it or drain zones",
              {"!has(self.zones) || !has(self.web.autoscaling) || self.web.autoscaling.maxReplicas "
               ">= self.zones.filter(zone, !has(zone.weight) || zone.weight > 0).size()"});
}

constexpr const char* kNameRule =
    "metadata.name must be at most 40 lower-case letters, digits or '-', begin with a letter and "
    "end with a letter or digit: names of Services are made from it";

void readMetadata(const base::Json& object, Problem& problem, ScalableApp& out) {
    out.namespace_ = base::stringAt(object, "/metadata/namespace").value_or(out.namespace_);
    out.name = base::stringAt(object, "/metadata/name").value_or("");
    out.uid = base::stringAt(object, "/metadata/uid").value_or("");
    out.generation = base::intAt(object, "/metadata/generation").value_or(0);
    if (!validAppName(out.name)) {
        problem.add(std::string(kNameRule) + " (value: \"" + out.name + "\")");
    }
}

void readRoot(Fields& root, ScalableApp& out) {
    root.require("spec", "say what is wanted, at least `web.image`");
    root.object("spec", "What is asked for.", [&](Fields& spec) { readSpec(spec, out); });
    root.serverRule(kNameRule, {"self.metadata.name.matches('^[a-z]([-a-z0-9]{0,38}[a-z0-9])?$')"});
    root.serverRule(kLongJobNames, {"!has(self.spec.jobs) || self.spec.jobs.all(job, "
                                    "size(self.metadata.name) + size(job.name) <= 47)"});
    root.serverRule(kLongZoneNames, {"!has(self.spec.zones) || self.spec.zones.all(zone, "
                                     "size(self.metadata.name) + size(zone.name) <= 58)"});
}

}  // namespace

base::Result<ScalableApp> parseScalableApp(const base::Json& object, UnknownFields unknown) {
    Problem problem;
    problem.refuseUnknown = unknown == UnknownFields::Refuse;
    ScalableApp out;
    Fields root(object, "", problem);
    for (const auto& [field, expected] :
         {std::pair{"apiVersion", kApiVersion}, std::pair{"kind", kKind}}) {
        std::string value = expected;
        root.oneOf(field, value, {expected}, "");
    }
    root.find("metadata");
    root.find("status");
    readMetadata(object, problem, out);
    readRoot(root, out);
    root.end();
    if (problem.found()) {
        return base::fail(problem.text());
    }
    out.conditions = parseConditions(base::arrayAt(object, "/status/conditions"));
    if (const auto* status = base::at(object, "/status");
        status != nullptr && status->is_object()) {
        for (const auto& [name, value] : status->items()) {
            if (name != "conditions") {
                out.lastStatus[name] = value;
            }
        }
    }
    return out;
}

base::Json describeScalableApp(Problem& problem) {
    return describe(
        [](Fields& root) {
            ScalableApp app;
            readRoot(root, app);
        },
        problem);
}

}  // namespace api
