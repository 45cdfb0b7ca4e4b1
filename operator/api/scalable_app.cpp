#include "api/scalable_app.h"

#include <algorithm>
#include <set>

#include "api/common_metadata.h"
#include "api/fields.h"
#include "api/selection.h"

namespace api {
namespace {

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

// They end up in the configuration of proxies, where a line break would begin a directive.
void readHealthHeaders(Fields& health, std::vector<NameValue>& out) {
    health.list("headers", out, {.most = 8, .key = "name"},
                "HTTP headers sent with every health check by the kubelet, the load balancers and "
                "the edges. Set `Host` for an application that validates it, such as Django.",
                [&](Fields& item, NameValue& header) {
                    item.requiredText("name", header.name, {1, 64},
                                      "name the header, for example `Host`", "Name of the header.");
                    item.requiredText("value", header.value, {1, 1024}, "give it a value",
                                      "Value of the header.");
                    item.rule(
                        std::all_of(header.name.begin(), header.name.end(),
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
        "Health check of the application. A status of 200 to 399 makes a pod ready; a pod that "
        "does not respond for a minute is restarted. The check should cover only the process "
        "itself, not its dependencies.",
        [&](Fields& from) {
            from.alwaysWritten().text("path", out.path, {1, 1024}, "Path to check with HTTP GET.");
            from.serverRule(kPathRule,
                            {"self.matches('^/[A-Za-z0-9._~!&()*+,=:@%/?-]*$')", "path"});
            if (!validHealthPath(out.path)) {
                from.problem().add(from.pathOf("path"),
                                   "Invalid value: " + base::dumpJson(out.path) + ": " + kPathRule);
            }
            from.text(
                "livenessPath", out.livenessPath, {1, 1024},
                "Separate path for the liveness probe, if `path` checks more than liveness. When "
                "set, only this check restarts a pod, and only `path` removes it from traffic.");
            from.rule(out.livenessPath.empty() || validHealthPath(out.livenessPath),
                      "`livenessPath` must begin with '/' and consist of letters, digits and "
                      "-._~!&()*+,=:@%/?",
                      {"self.matches('^/[A-Za-z0-9._~!&()*+,=:@%/?-]*$')", "livenessPath"});
            from.integer("port", out.port, 1, 65535,
                         "Port of the checks, such as a management port. Defaults to `web.port`.");
            from.alwaysWritten().integer(
                "startupSeconds", out.startupSeconds, 1, 3600,
                "How long a pod may take to pass its first check, in seconds.");
            readHealthHeaders(from, out.headers);
        },
        Absent::AllDefaults);
}

void readWeb(Fields& from, Web& out) {
    from[frozen(kTested)].requiredText(
        "image", out.image, {1, 512}, "name the container image of the application",
        "Container image. It must serve HTTP on `port` and, unless `spec.runAsUser` "
        "is set, have a numeric non-root USER.");
    from.rule(out.image.find_first_of(" \t\r\n\v\f") == std::string::npos,
              "`image` must be an image reference without spaces, for example `shop:1`",
              {"!self.matches('[[:space:]]')", "image"});
    from[frozen(kTested)].texts("command", out.command, 64, 4096,
                                "Overrides the image's entrypoint.");
    from[frozen(kTested)].texts("args", out.args, 64, 4096,
                                "Arguments to `command`, or to the image's entrypoint.");
    from[kProgram].alwaysWritten().integer(
        "port", out.port, 1, 65535,
        "Port that the application listens on. Use a port above 1023, because it does not "
        "run as root.");
    readPorts(from[kProgram], out.ports);
    readEnv(from[frozen(kTested)], out.env);
    readEnvFrom(from[frozen(kTested)], out.parts.envFrom);
    readVolumes(from[kProgram], out.parts.volumes);
    readFurtherContainers(from, out.parts);
    readResources(
        from[kRelease], out.resources,
        "Resource requests and limits of each pod. With `autoscaling`, the CPU request defaults to "
        "100m, because utilization is measured against it. CPU and memory changes resize running "
        "pods in place if the cluster supports it, and otherwise cause a rollout.");
    from[kImmediate].integer(
        "replicas", out.replicas, 0, kMaxReplicas,
        "Number of pods when `autoscaling` is not set. Defaults to 2 if neither is set "
        "(see `status.effective`). If this field is set, `kubectl scale` can change it.");
    from[kImmediate].object(
        "autoscaling", out.autoscaling,
        "Scales the number of pods by CPU utilization, requests in flight and time.",
        readAutoscaling);
    from.rule(!(out.replicas && out.autoscaling),
              "`replicas` may not be set together with `autoscaling`: remove one of them",
              {"!(has(self.replicas) && has(self.autoscaling))"});
    readCanary(from[kImmediate], out.canary);
    from[kImmediate].oneOf(
        "rollout", out.recreates, {{"RollingUpdate", false}, {"Recreate", true}},
        "How a release replaces the previous one. `Recreate` interrupts the application: it "
        "stops all web pods, workers and jobs, migrates, and then starts the new ones.");
    from.rule(!(out.recreates && out.canary),
              "`canary` may not be set together with `rollout: Recreate`, because a canary runs "
              "beside the previous release: remove one of them",
              {"!has(self.canary) || self.rollout != 'Recreate'"});
    readHealth(from[kRelease], out.health);
    from[kRelease].alwaysWritten().integer(
        "drainSeconds", out.drainSeconds, 0, 3600,
        "How long a terminating pod keeps serving while traffic is drained from it, in "
        "seconds. It then receives SIGTERM and has 30 more seconds to exit.");
    from[kHeld].integer(
        "warmUpSeconds", out.warmUpSeconds, 1, 600,
        "How long a pod that has become ready is slower or uses more CPU than its peers, in "
        "seconds. Delays scaling up by CPU and the judgement of canaries and outliers. The "
        "load balancer prefers warm pods while they have room.");
    from[kHeld].boolean(
        "restartOnConfigChange", out.restartOnConfigChange,
        "Whether a change to a ConfigMap that web pods or workers use triggers a rollout. "
        "Also applies to Secrets if the operator has RBAC permission to watch them.");
    readOverrides(from[kProgram], out.overrides, "Additional settings for the web pods.");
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

// Workers, tasks, the pooler and backups inherit their list unless they have one of their own.
void addToEveryTier(const std::vector<std::string>& pullSecrets, ScalableApp& app) {
    const auto add = [&](Overrides& overrides, bool inherits = false) {
        auto& own = overrides.imagePullSecrets;
        if (inherits && own.empty()) {
            return;
        }
        for (const auto& name : pullSecrets) {
            if (std::ranges::find(own, name) == own.end()) {
                own.push_back(name);
            }
        }
    };
    const auto addIfSet = [&](auto& tier, bool inherits = false) {
        if (tier) {
            add(tier->overrides, inherits);
        }
    };
    add(app.web.overrides);
    add(app.loadBalancer.overrides);
    addIfSet(app.cdn);
    addIfSet(app.database);
    addIfSet(app.cache);
    addIfSet(app.queue);
    addIfSet(app.bucket);
    if (app.database) {
        addIfSet(app.database->pooler, true);
        addIfSet(app.database->backup, true);
    }
    for (auto& worker : app.workers) {
        add(worker.overrides, true);
    }
    for (auto& job : app.jobs) {
        add(job.settings.overrides, true);
    }
    if (app.migration) {
        add(app.migration->settings.overrides, true);
    }
}

void checkSpec(Fields& spec, const ScalableApp& out) {
    spec.rule(out.loadBalancer.healthPath.empty() || out.loadBalancer.algorithm || out.cdn ||
                  out.web.canary || out.scalesByRequests() || out.routesToWorkers() ||
                  spec.find("resilience") != nullptr,
              "`loadBalancer.healthPath` is answered by HAProxy pods or edges, and there are none: "
              "remove it, and let the cloud load balancer check `web.health.path`",
              {"!has(self.loadBalancer) || !has(self.loadBalancer.healthPath) || "
               "has(self.loadBalancer.algorithm) || has(self.cdn) || has(self.resilience) || "
               "(has(self.workers) && self.workers.exists(w, has(w.http) && (has(w.http.path) || "
               "has(w.http.host)))) || "
               "has(self.web.canary) || (has(self.web.autoscaling) && "
               "has(self.web.autoscaling.targetConcurrentRequests))"});
    checkWithRegions(spec, out.geo, out.database, out.loadBalancer);
    checkCanary(spec, out);
    checkAutoscaling(spec, out);
    checkUploads(spec, out);
    checkWorkerRoutes(spec, out);
    checkCopy(spec, out);
    checkGuard(spec, out.migration, out.database.has_value());
    // Not with `maintenance.enabled`: turning that off must always be accepted.
    spec.rule(out.loadBalancer.algorithm || out.resilience.any() || out.web.canary ||
                  out.scalesByRequests() || out.routesToWorkers() ||
                  !saysHowBalancersAre(spec, out.loadBalancer),
              "`replicas`, `resources` and `overrides` of `loadBalancer` are about HAProxy pods, "
              "and there are none: set `loadBalancer.algorithm` too, or remove them",
              {"!has(self.loadBalancer) || has(self.loadBalancer.algorithm) || "
               "has(self.web.canary) || (has(self.web.autoscaling) && "
               "has(self.web.autoscaling.targetConcurrentRequests)) || "
               "(has(self.workers) && self.workers.exists(w, has(w.http) && (has(w.http.path) || "
               "has(w.http.host)))) || "
               "(self.loadBalancer.replicas == 2 && !has(self.loadBalancer.resources) && "
               "!has(self.loadBalancer.overrides)) || (has(self.resilience) && "
               "(has(self.resilience.timeoutSeconds) || has(self.resilience.circuitBreaker) || "
               "(has(self.resilience.rateLimits) && size(self.resilience.rateLimits) > 0) || "
               "has(self.resilience.bulkhead) || has(self.resilience.retry) || "
               "(has(self.resilience.degradation) && "
               "has(self.resilience.degradation.staticResponse))))"});
    spec.rule(out.loadBalancer.algorithm != Algorithm::WeightedRoundRobin || !out.zones.empty(),
              "`loadBalancer.algorithm: WeightedRoundRobin` needs `zones`: it uses their weights",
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
    "end with a letter or digit: names of Services are derived from it";

void readMetadata(const base::Json& object, Problem& problem, ScalableApp& out) {
    out.namespace_ = base::stringAt(object, "/metadata/namespace").value_or(out.namespace_);
    out.name = base::stringAt(object, "/metadata/name").value_or("");
    out.uid = base::stringAt(object, "/metadata/uid").value_or("");
    out.createdAt = base::textAt(object, "/metadata/creationTimestamp");
    out.generation = base::intAt(object, "/metadata/generation").value_or(0);
    if (!validAppName(out.name)) {
        problem.add({.path = "metadata.name",
                     .line = std::string(kNameRule) + " (value: \"" + out.name + "\")"});
    }
}

void readRoot(Fields& root, ScalableApp& out) {
    root.require("spec", "describe the application, at least `web.image`");
    root.object("spec", "Desired state of the application.",
                [&](Fields& spec) { readSpec(spec, out); });
    protectUnfinishedImport(root);
    protectUnfinishedRestore(root);
    protectShards(root);
    protectRegions(root);
    limitWorkerServiceNames(root);
    root.serverRule(kNameRule, {"self.metadata.name.matches('^[a-z]([-a-z0-9]{0,38}[a-z0-9])?$')"});
    root.serverRule(kLongJobNames, {"!has(self.spec.jobs) || self.spec.jobs.all(job, "
                                    "size(self.metadata.name) + size(job.name) <= 47)"});
    root.serverRule(kLongZoneNames, {"!has(self.spec.zones) || self.spec.zones.all(zone, "
                                     "size(self.metadata.name) + size(zone.name) <= 58)"});
}

void setStatus(ScalableApp& app, AppStatus status) {
    app.status = std::move(status);
    if (app.database && app.database->pooler && app.status.pooler->keepsMode) {
        defaultToTransactionMode(*app.database->pooler);
    }
}

}  // namespace

void readSpec(Fields& spec, ScalableApp& out) {
    spec[kImmediate].oneOf(
        "management", out.management,
        {{"Manage", Management::Manage}, {"Observe", Management::Observe}},
        "`Manage` creates and repairs the application's objects. `Observe` changes nothing "
        "and only reports status: `Paused` is True, and `Ready` is False while the cluster "
        "differs from the spec.");
    spec[kImmediate].oneOf(
        "deletionPolicy", out.deletionPolicy,
        {{"Retain", DeletionPolicy::Retain}, {"Delete", DeletionPolicy::Delete}},
        "What happens to the PVCs of the database, cache and queue when their section or "
        "the application is removed. `Retain` keeps them, and a new tier of the same name "
        "reuses the data.");
    spec[kImmediate].integer(
        "progressDeadlineSeconds", out.progressDeadlineSeconds, 30, 86400,
        "How long a step towards the desired state may take before the application is "
        "reported as stalled, in seconds.");
    readCommonMetadata(spec[kImmediate], out.commonMetadata);
    readEnv(spec[frozen(kTested)], out.env,
            "Environment variables of every process: web, workers, migration and jobs. A variable "
            "of the same name in a process's own `env` takes precedence.");
    readEnvFrom(spec[frozen(kTested)], out.envFrom);
    spec[kProgram].integer(
        "runAsUser", out.runAsUser, 1, 2147483647,
        "Numeric user ID of every process: web, workers, migration and jobs. Required if "
        "the image's USER is root or a name, such as `node`.");
    spec[kProgram].integer(
        "fsGroup", out.fsGroup, 1, 2147483647,
        "Group that owns the volumes of every process, so that each can write to a shared PVC.");
    spec[kProgram].boolean(
        "allowRoot", out.allowRoot,
        "Lets every process run as root, with the container runtime's default capabilities. "
        "Its pods then meet only the `baseline` Pod Security Standard.");
    spec[frozen(kTested)].boolean(
        "libpqTimeouts", out.libpqTimeouts,
        "Gives every process the advised timeouts for PostgreSQL, through `PGSERVICE`. "
        "Only for drivers that are built on libpq: Go's drivers fail with it.");
    spec.require("web", "describe the web tier, at least its `image`");
    spec[section(kRelease)].object("web", "The stateless web tier. Any pod can serve any request.",
                                   [&](Fields& web) { readWeb(web, out.web); });
    readZones(spec[frozen(restarting(kQueuePods))], out.name, out.zones);
    readLoadBalancer(spec[kImmediate], out.loadBalancer);
    readResilience(spec[kImmediate], out.loadBalancer, out.resilience);
    readCdn(spec[kImmediate], out.cdn);
    readGeo(spec[frozen(restarting(kDatabasePods | kPoolerPods))], out.geo);
    readDatabase(spec[section(kImmediate)], out.database, out.externalDatabase);
    readCache(spec[section(kImmediate)], out.cache);
    readQueue(spec[section(kImmediate)], out.queue);
    readUploads(spec[section(kImmediate)], out.bucket);
    readWorkers(spec[section(kRelease)], out.queue, out.cache, out.workers);
    readMigration(spec[section(kImmediate)], out.migration);
    readJobs(spec[kRelease], out.name, out.jobs);
    readMaintenance(spec[kImmediate], out.maintenance);
    readMonitoring(spec[section(kImmediate)], out.monitoring);
    readCopy(spec[kImmediate], out.copy);
    std::vector<std::string> pullSecrets;
    readPullSecrets(spec[frozen(restarting(kDatabasePods | kPoolerPods | kCachePods | kQueuePods |
                                           kBucketPods))],
                    pullSecrets,
                    "Secrets with registry credentials for every pod of the application: its own, "
                    "those of its servers, and chaos probes. A change replaces the pods.");
    if (!spec.walks()) {
        addToEveryTier(pullSecrets, out);
        checkSpec(spec, out);
    }
}

base::Result<ScalableApp> parseScalableApp(const base::Json& object, UnknownFields unknown) {
    Problem problem;
    problem.refuseUnknown = unknown == UnknownFields::Refuse;
    return parseScalableApp(object, problem);
}

base::Result<ScalableApp> parseScalableApp(const base::Json& object, Problem& problem) {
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
    out.rawSpec = std::make_shared<const base::Json>(object.at("spec"));
    setStatus(out, statusIn<AppStatus>(object));
    out.platform = platformOf(out.status);
    return out;
}

ScalableApp::ScalableApp() = default;
ScalableApp::ScalableApp(const ScalableApp& other) = default;
ScalableApp::ScalableApp(ScalableApp&& other) noexcept = default;
ScalableApp& ScalableApp::operator=(const ScalableApp& other) = default;
ScalableApp& ScalableApp::operator=(ScalableApp&& other) noexcept = default;
ScalableApp::~ScalableApp() = default;

void ScalableApp::remember(const base::Json& written) {
    auto read = fromJson<AppStatus>(written);
    read.conditions = std::move(status.conditions);
    setStatus(*this, std::move(read));
}

base::Json describeScalableApp(Problem& problem) {
    checkTraits(declaredFields(), problem);
    return describe(
        [](Fields& root) {
            ScalableApp app;
            readRoot(root, app);
        },
        problem);
}

}  // namespace api
