#include "api/chaos.h"

#include "api/fields.h"

namespace api {
namespace {

constexpr int64_t kHour = 3600;
constexpr size_t kMostHeaders = 16;

void readTarget(Fields& spec, ChaosTarget& out) {
    spec.object(
        "target", "What is hit, in the application's own terms.",
        [&](Fields& from) {
            from.oneOf("tier", out.tier, {kChaosTiers.begin(), kChaosTiers.end()},
                       "The tier whose pods are hit.");
            from.oneOf("role", out.role, {"", "Primary", "Replica", "Leader", "Standby", "Any"},
                       "Only pods of this role; empty means any. `Database`, `Cache` and `Queue` "
                       "have a `Primary` and its `Replica`s, the other tiers no roles. The queue's "
                       "is the broker that leads the first of `queues`. `OperatorKill` "
                       "takes `Leader` (when empty), `Standby` or `Any`.");
            from.text("zone", out.zone, {.most = 63, .emptyByDefault = true},
                      "Only pods in this zone; empty means any. `ZoneOutage` and "
                      "`NetworkPartition` need it.");
            from.integer("count", out.count, 1, 1000,
                         "How many pods (of a `NodeDrain` or `NodeStop`, nodes), chosen at random "
                         "from those that fit.");
        },
        Absent::AllDefaults);
}

void readFault(Fields& spec, ChaosFault& out) {
    spec.require("fault", "say what is done");
    spec.object("fault", "What is done to them.", [&](Fields& from) {
        from.require("type", "say what is done, for example `PodKill`");
        from.oneOf("type", out.type,
                   {"PodKill", "ContainerKill", "NodeDrain", "NodeStop", "ZoneOutage",
                    "NetworkPartition", "OperatorKill", "LoadStep"},
                   "`PodKill` deletes pods. `ContainerKill` makes the kubelet end their container "
                   "and start it anew. `NodeDrain` cordons a node and evicts the application's "
                   "pods from it. `NodeStop` cuts a node's power (needs a driver). `ZoneOutage` "
                   "makes everything of the application in `target.zone` go away and keeps it out. "
                   "`NetworkPartition` cuts the pods in `target.zone` off. `OperatorKill` kills "
                   "the operator's leading process. `LoadStep` adds visitors.");
        from.integer("graceSeconds", out.graceSeconds, 1, kHour,
                     "How long the pods may take to end, in seconds. Not set: as long as they ask "
                     "for, as in a rollout or a drain; 1 for `ZoneOutage` and `OperatorKill`. 1 is "
                     "as good as an abrupt death.");
        from.integer("durationSeconds", out.durationSeconds, 5, kHour,
                     "How long a fault lasts that is taken back, in seconds; 60 when not set. It "
                     "ends by then, whatever happens.");
        from.oneOf(
            "method", out.method, {"Composite", "Power"},
            "How a zone fails. `Composite` (when not set): its nodes are tainted and cordoned, the "
            "application's pods deleted. `Power`: the driver cuts the power of its nodes.");
        from.integer("requestsPerSecond", out.requestsPerSecond, 1, 10000,
                     "For `LoadStep`: how many requests per second are added.");
        from.serverRule(
            "`graceSeconds` may only be set when `type` is `PodKill`, `NodeDrain`, `ZoneOutage` or "
            "`OperatorKill`",
            {"!has(self.graceSeconds) || self.type in ['PodKill', 'NodeDrain', 'ZoneOutage', "
             "'OperatorKill']"});
        from.serverRule(
            "`durationSeconds` may not be set when `type` is `PodKill`, `ContainerKill` or "
            "`OperatorKill`: they do not last",
            {"!has(self.durationSeconds) || !(self.type in ['PodKill', 'ContainerKill', "
             "'OperatorKill'])"});
        from.serverRule("`requestsPerSecond` must be set when `type` is `LoadStep`, and only then",
                        {"has(self.requestsPerSecond) == (self.type == 'LoadStep')"});
        from.serverRule("`method` may only be set when `type` is `ZoneOutage`",
                        {"!has(self.method) || self.type == 'ZoneOutage'"});
    });
}

void readSteadyState(Fields& spec, ChaosSteadyState& out) {
    spec.object(
        "steadyState", "What must hold before the fault, or the run does not begin.",
        [&](Fields& from) {
            from.integer("webErrorPercent", out.webErrorPercent, 0, 100,
                         "At most this share of the run's own requests may fail, in percent.");
            from.boolean("minimumReady", out.minimumReady,
                         "Whether the tier must have all the pods that are asked for.");
            from.integer("holdSeconds", out.holdSeconds, 1, 600,
                         "For how long it must hold, in seconds.");
        },
        Absent::AllDefaults);
}

void readLoadHeader(Fields& item, ChaosLoad& out) {
    std::string name;
    std::string value;
    item.requiredText("name", name, {1, 128}, "name the header", "The name of the header.");
    item.serverRule("`name` may only contain letters, digits, '-' and '_'",
                    {"self.matches('^[A-Za-z0-9_-]+$')", "name"});
    item.serverRule("`name` may not be `Host`: set `load.host` instead",
                    {"self.lowerAscii() != 'host'", "name"});
    item.serverRule(
        "`name` may not be `Connection`, `Content-Length` or `Transfer-Encoding`, which the load "
        "generator manages: remove the header",
        {"!(self.lowerAscii() in ['connection', 'content-length', 'transfer-encoding'])", "name"});
    item.requiredText("value", value, {1, 1024}, "give the header a value",
                      "Its value, sent as written. Anyone who may read the experiment sees it.");
    item.serverRule("`value` may not contain line breaks or other control characters",
                    {"!self.matches('[[:cntrl:]]')", "value"});
    if (!name.empty()) {
        out.headers[name] = value;
    }
}

void readLoad(Fields& spec, ChaosLoad& out) {
    spec.object(
        "load",
        "The traffic that the run makes itself, from inside the cluster, before, during and after "
        "the fault.",
        [&](Fields& from) {
            from.integer("requestsPerSecond", out.requestsPerSecond, 1, 10000,
                         "HTTP requests per second to the application's public address.");
            from.integer("writesPerSecond", out.writesPerSecond, 1, 1000,
                         "Records per second that the run writes into the application's database, "
                         "over connections that stay open, into a table of its own that it removes "
                         "again. Not set: none.");
            from.integer(
                "messagesPerSecond", out.messagesPerSecond, 1, 1000,
                "Messages per second that the run sends through the application's queue and takes "
                "out again, in a queue of its own that it removes. Not set: none.");
            from.text("path", out.path, {1, 1024}, "The path that is asked for.");
            from.serverRule("`path` must begin with '/'", {"self.startsWith('/')", "path"});
            from.text("host", out.host, {1, 260},
                      "The `Host` header of the requests. Not set: the `Host` in the application's "
                      "`web.health.headers`, or else the name of its Service.");
            from.serverRule(
                "`host` must be a host name with an optional port, such as `shop.example.com`",
                {"self.matches('^[][A-Za-z0-9_.:-]+$')", "host"});
            from.list("headers", {.most = kMostHeaders, .key = "name"},
                      "Further headers of every request.",
                      [&](Fields& item) { readLoadHeader(item, out); });
        },
        Absent::AllDefaults);
}

void readExpectations(Fields& spec, ChaosExpectations& out) {
    spec.object(
        "expectations",
        "What must be true of the measurements for the verdict `Resilient`. What is not set is not "
        "judged.",
        [&](Fields& from) {
            from.integer(
                "webErrorPercent", out.webErrorPercent, 0, 100,
                "At most this share of the requests may fail from the fault on, in percent.");
            from.integer("maxReadOutageSeconds", out.maxReadOutageSeconds, 1, kHour,
                         "No longer than this may pass between two good answers, in seconds.");
            from.integer("redundancyRestoredSeconds", out.redundancyRestoredSeconds, 1, kHour,
                         "The tier must be whole again, with as many serving pods as before, "
                         "within this time, in seconds; of a fault that lasts, after its end.");
            from.oneOf("failover", out.failover, {"Required", "Forbidden", "Ignore"},
                       "Whether another pod must become the primary of the tier (`Required`), must "
                       "not (`Forbidden`), or may. For `Database` and `Cache`.");
            from.integer("maxWriteOutageSeconds", out.maxWriteOutageSeconds, 1, kHour,
                         "No longer than this may pass between two acknowledged writes, in "
                         "seconds. Needs `load.writesPerSecond`.");
            from.integer("lostWrites", out.lostWrites, 0, 1000000,
                         "At most so many acknowledged writes may be missing when everything is "
                         "read back at the end. Needs `load.writesPerSecond`.");
            from.object(
                "autoscaling", "What the autoscaler of the web tier must do, or must not.",
                [&](Fields& scaling) {
                    auto& asked = out.autoscaling;
                    scaling.oneOf("scaling", asked.scaling, {"Required", "Forbidden", "Ignore"},
                                  "Whether it must ask for more replicas (`Required`), must change "
                                  "nothing (`Forbidden`), or may do either.");
                    scaling.integer("reactWithinSeconds", asked.reactWithinSeconds, 1, kHour,
                                    "It must ask for more replicas within this time after the "
                                    "added load began, in seconds.");
                    scaling.integer("settleWithinSeconds", asked.settleWithinSeconds, 1, kHour,
                                    "All replicas asked for must be ready and answers fast again "
                                    "within this time after the added load began, in seconds.");
                },
                Absent::AllDefaults);
            from.object(
                "queue",
                "What must be true of the messages that the run sends itself. Needs "
                "`load.messagesPerSecond`.",
                [&](Fields& queue) {
                    queue.integer("lostMessages", out.queue.lostMessages, 0, 1000000,
                                  "At most so many confirmed messages may never arrive.");
                    queue.integer("maxDuplicates", out.queue.maxDuplicates, 0, 1000000,
                                  "At most so many may arrive once more.");
                },
                Absent::AllDefaults);
        },
        Absent::AllDefaults);
}

void readSafety(Fields& spec, ChaosSafety& out) {
    spec.object(
        "safety", "What the run may not do.",
        [&](Fields& from) {
            from.boolean("dryRun", out.dryRun, "Only choose targets and predict; touch nothing.");
            from.integer("maxTargets", out.maxTargets, 1, 1000, "Never hit more pods than this.");
            from.integer("maxTargetsPercent", out.maxTargetsPercent, 1, 100,
                         "Never hit more than this share of the tier's pods, in percent.");
            from.boolean("expectOutage", out.expectOutage,
                         "Go on although the pods that remain are fewer than the tier's minimum.");
            from.boolean("allowSharedNodes", out.allowSharedNodes,
                         "Switch nodes off or cut them off although pods of others are on them. "
                         "Never those of the control plane, nor that of the only chaos process.");
            from.integer("abortAfterSeconds", out.abortAfterSeconds, 30, 86400,
                         "The run ends after this time, whatever happens, in seconds.");
            from.integer("abortErrorPercent", out.abortErrorPercent, 1, 100,
                         "Take the fault back at once when more than this share of the requests of "
                         "the last five seconds failed, in percent. Not set: hold it to the end.");
        },
        Absent::AllDefaults);
}

void readRunToken(Fields& spec) {
    std::string token;  // another value is another generation, which is all that it means
    spec.text("runToken", token, {0, 128},
              "Change it, and the experiment is run again as it is: another value is another "
              "generation, and means nothing else. `kubectl scalableapp chaos run` sets it each "
              "time that it is called.");
}

}  // namespace

void readChaosSpec(Fields& spec, ChaosExperimentSpec& out) {
    spec.requiredText("app", out.app, {1, 40}, "name a ScalableApp",
                      "The ScalableApp to try, in the same namespace. It must carry the label "
                      "`scalableapp.dev/chaos: allowed`: nothing else is ever touched.");
    spec.integer("runs", out.runs, 1, 100,
                 "How many runs are made of this generation, one after the other, for statistics "
                 "over them. One that is aborted is the last.");
    spec.boolean("control", out.control,
                 "Whether a run with the same load and without the fault is made before them. "
                 "Where it is not Resilient, no other follows.");
    readTarget(spec, out.target);
    readFault(spec, out.fault);
    readSteadyState(spec, out.steadyState);
    readLoad(spec, out.load);
    readExpectations(spec, out.expectations);
    readSafety(spec, out.safety);
    spec.serverRule(
        "`target.count` must not be greater than `safety.maxTargets`: lower the count or raise the "
        "cap",
        {"self.target.count <= self.safety.maxTargets"});
    spec.serverRule(
        "`expectations.maxWriteOutageSeconds` and `expectations.lostWrites` must have "
        "`load.writesPerSecond` beside them: they are judged by what the run writes itself",
        {"has(self.load.writesPerSecond) || !(has(self.expectations.maxWriteOutageSeconds) || "
         "has(self.expectations.lostWrites))"});
    spec.serverRule(
        "`expectations.queue` needs `load.messagesPerSecond`: it is judged by what the run sends "
        "itself",
        {"has(self.load.messagesPerSecond) || !(has(self.expectations.queue.lostMessages) || "
         "has(self.expectations.queue.maxDuplicates))"});
}

base::Result<ChaosExperimentSpec> parseChaosSpec(const base::Json& object) {
    ChaosExperimentSpec out;
    Problem problem;
    problem.refuseUnknown = false;
    problem.trusting = true;
    Fields root(object, "", problem);
    root.object("spec", "What is tried.", [&](Fields& spec) { readChaosSpec(spec, out); });
    if (out.app.empty()) {
        return base::fail("spec.app: names no ScalableApp");
    }
    if (problem.found()) {
        return base::fail(problem.all.front());
    }
    return out;
}

base::Json describeChaosExperiment(Problem& problem) {
    return describe(
        [](Fields& root) {
            root.require("spec", "say what is tried");
            root.object("spec", "What is tried. A change starts a new run.", [](Fields& spec) {
                ChaosExperimentSpec out;
                readChaosSpec(spec, out);
                readRunToken(spec);
                int64_t kept = kDefaultRunsHistory;
                spec.integer("runsHistoryLimit", kept, 0, 1000,
                             "How many ended runs of earlier generations are kept. Those of this "
                             "one all are, for the statistics.");
            });
            root.serverRule(
                "metadata.name must be at most 40 characters: other names are made from it",
                {"self.metadata.name.size() <= 40"});
        },
        problem);
}

base::Json describeChaosRun(Problem& problem) {
    return describe(
        [](Fields& root) {
            root.require("spec", "say what is tried");
            root.object("spec", "What is tried, as the experiment said when the run was made.",
                        [](Fields& spec) {
                            ChaosExperimentSpec out;
                            readChaosSpec(spec, out);
                            readRunToken(spec);
                            spec.serverRule(
                                "the spec of a ChaosRun may not be changed: change the "
                                "ChaosExperiment, which starts a new run",
                                {"self == oldSelf"});
                        });
            root.serverRule(
                "metadata.name must be at most 63 characters: other names are made from it",
                {"self.metadata.name.size() <= 63"});
        },
        problem);
}

}  // namespace api
