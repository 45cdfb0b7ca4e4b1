// Parses a ScalableApp into a topology::App, with the operator's own parser and its defaults.
#include <algorithm>
#include <utility>

#include "api/release_entry.h"
#include "api/scalable_app.h"
#include "base/lower_case.h"
#include "chaos/topology/topology.h"

namespace chaos::topology {
namespace {

api::Conditions withWarnings(api::Conditions reports, const base::Json& app) {
    const auto add = [&](const char* type, const base::Json& item, const std::string& prefix) {
        auto& report = reports.emplace_back();
        report.type = type;
        report.status.clear();
        report.reason = base::textAt(item, "/reason");
        report.message = prefix + base::textAt(item, "/message");
    };
    for (const auto& warning : base::arrayAt(app, "/status/warnings")) {
        add("warning", warning, "");
    }
    if (const auto* cause = base::at(app, "/status/rootCause")) {
        const auto pod = base::textAt(*cause, "/pod");
        add("root cause", *cause, pod.empty() ? "" : pod + ": ");
    }
    return reports;
}

std::vector<std::string> primariesThatSteppedDown(const base::Json& app) {
    std::vector<std::string> out;
    for (const auto& warning : base::arrayAt(app, "/status/warnings")) {
        if (base::viewAt(warning, "/reason") == "PrimarySteppedDown") {
            out.push_back(base::textAt(warning, "/pod"));
        }
    }
    return out;
}

// Returns why the cache must not be flushed, or "". Only a cache that may evict any key is known to
// hold nothing that the application needs.
std::string cacheFlushObstacle(const api::ScalableApp& spec) {
    if (!spec.cache) {
        return "it has no spec.cache";
    }
    const auto purpose = spec.cache->purpose;
    if (purpose == api::CachePurpose::Session) {
        return "its Redis holds sessions (spec.cache.purpose)";
    }
    if (const auto& policy = spec.cache->evictionPolicy;
        !policy.empty() && !policy.starts_with("AllKeys")) {
        return "spec.cache.evictionPolicy " + policy + " protects keys, such as those of job lists";
    }
    for (const auto& worker : spec.workers) {
        if (purpose == api::CachePurpose::Cache && !worker.redisLists.empty()) {
            return "its Redis holds the job lists of worker " + worker.name;
        }
    }
    return "";
}

std::set<std::string> ownServersOf(const api::ScalableApp& spec) {
    std::set<std::string> out;
    for (const auto& [name, runs] :
         {std::pair("Database", spec.database.has_value()),
          std::pair("Cache", spec.cache && spec.cache->purpose != api::CachePurpose::Session),
          std::pair("Sessions", spec.cache && spec.cache->purpose != api::CachePurpose::Cache),
          std::pair("Queue", spec.queue.has_value()),
          std::pair("Bucket", spec.bucket && spec.bucket->isOwn())}) {
        if (runs) {
            out.insert(name);
        }
    }
    return out;
}

void readRequestPath(const api::ScalableApp& spec, App& out) {
    out.wantedReplicas = spec.web.leastReplicas();
    out.startupSeconds = spec.web.health.startupSeconds;
    out.webPort = spec.web.port;
    out.imagePullSecrets = spec.web.overrides.imagePullSecrets;
    out.tolerations = spec.web.overrides.tolerations;
    out.nodeSelector = spec.web.overrides.nodeSelector;
    for (const auto& [name, value] : spec.web.health.headers) {
        if (out.healthHost.empty() && base::lowerCase(name) == "host") {
            out.healthHost = value;
        }
    }
    for (const auto& worker : spec.workers) {
        if (worker.hasRoute()) {
            out.workerRoutes[worker.name] = worker.http.value();
        }
    }
    for (const auto& zone : spec.zones) {
        if (zone.weight != 0) {
            out.zones.push_back(zone.name);
        }
    }
    out.stickyClients = spec.loadBalancer.algorithm == api::Algorithm::SourceIPHash;
    out.drainSeconds = spec.web.drainSeconds;
    out.balancers = spec.loadBalancer.replicas;
    if (spec.cdn) {
        out.edges = spec.cdn->replicasPerZone * std::max<int64_t>(1, std::ssize(out.zones));
    }
    if (const auto& fallback = spec.resilience.staticResponse) {
        out.fallbackStatus = fallback->statusCode;
        out.fallbackBody = fallback->body;
    }
}

void readServers(const api::ScalableApp& spec, App& out) {
    if (spec.database && spec.database->pooler) {
        out.poolers = spec.database->pooler->replicas;
    }
    // A run never writes into a database that runs elsewhere, nor into an unfinished copy of one.
    out.hasDatabase = spec.database && !isImporting(spec);
    out.hasQueue = spec.queue.has_value();
    if (spec.queue) {
        for (const auto& queue : spec.queue->queues) {
            out.queues[queue.name] = {
                .nameInBroker = queue.brokerName.empty() ? queue.name : queue.brokerName,
                .maxLength = queue.maxLength,
                .hasWorkers =
                    std::ranges::count(spec.workers, queue.name, &api::Worker::queue) > 0};
        }
    }
    out.whyNoCacheFlush = cacheFlushObstacle(spec);
    out.ownServers = ownServersOf(spec);
}

void readBacklogs(const api::ScalableApp& spec, const base::Json& app, App& out) {
    for (const auto& worker : spec.workers) {
        if (!worker.queue.empty() || !worker.redisLists.empty()) {
            out.backlogs[worker.name] = std::nullopt;
        } else if (!worker.http) {
            out.hasOtherWorkers = true;
        }
    }
    for (const auto& item : base::arrayAt(app, "/status/workers/backlogs")) {
        if (const auto known = out.backlogs.find(base::textAt(item, "/name"));
            known != out.backlogs.end()) {
            known->second = base::intAt(item, "/jobs");
        }
    }
}

void readServingRelease(const api::ScalableApp& spec, App& out) {
    const auto& record = spec.remembered.release;
    out.image = record.image.empty() ? spec.web.image : record.image;
    for (const auto& entry : record.history) {
        if (api::isGoodRelease(entry) && base::viewAt(entry, "/image") == out.image) {
            out.releaseNumber = base::intAt(entry, "/number").value_or(0);
        }
    }
}

void readSetsAndShards(const base::Json& app, App& out) {
    for (const auto& set : base::arrayAt(app, "/status/sets")) {
        const auto tier = base::textAt(set, "/tier");
        out.sets.push_back(
            {.tier = tier == kSharding ? tier + "/" + base::textAt(set, "/id") : tier,
             .size = base::intAt(set, "/size").value_or(0),
             .primary = base::textAt(set, "/primary"),
             .binding = base::textAt(set, "/binding")});
    }
    int64_t index = 0;
    for (const auto& shard : base::arrayAt(app, "/status/sharding/shards")) {
        const auto cluster = base::intAt(shard, "/cluster");
        if (cluster && base::textAt(shard, "/name").starts_with("shard_") &&
            !shard.contains("inApp")) {
            out.shards[index] = *cluster;
        }
        ++index;
    }
}

}  // namespace

App parseApp(const base::Json& app) {
    App out;
    out.name = base::stringAt(app, "/metadata/name").value_or("");
    out.namespace_ = base::stringAt(app, "/metadata/namespace").value_or("");
    out.uid = base::stringAt(app, "/metadata/uid").value_or("");
    out.generation = base::intAt(app, "/metadata/generation").value_or(0);
    out.optedIn = labelOf(app, kOptInLabel) == kOptInValue;
    out.deleting = base::at(app, "/metadata/deletionTimestamp") != nullptr;
    auto conditions = api::parseConditions(base::arrayAt(app, "/status/conditions"));
    if (const auto* ready = api::findCondition(conditions, "Ready")) {
        out.ready = ready->status == api::kTrue;
        out.readyMessage = ready->message;
        base::WallTime since;
        if (out.ready && base::parseTime(ready->lastTransitionTime, since)) {
            out.readySince = since;
        }
    } else {
        out.readyMessage = "it has no Ready condition yet";
    }
    const auto* reconciling = api::findCondition(conditions, "Reconciling");
    out.reconciling = reconciling != nullptr && reconciling->status == api::kTrue;
    out.platform = api::platformOf(app);
    readSetsAndShards(app, out);
    out.steppedDown = primariesThatSteppedDown(app);
    out.reports = withWarnings(std::move(conditions), app);
    const auto spec = api::parseScalableApp(app, api::UnknownFields::Ignore);
    if (!spec) {
        // The operator rejects this spec too, but may not have updated the status yet.
        out.ready = false;
        out.readySince.reset();
        out.readyMessage = out.whyNoCacheFlush = "its spec is not valid: " + spec.error().message;
        out.activity = {Busy::Settling, "the application's spec is not valid"};
        return out;
    }
    readRequestPath(*spec, out);
    readServers(*spec, out);
    readBacklogs(*spec, app, out);
    readServingRelease(*spec, out);
    out.activity = parseActivity(app, *spec);
    return out;
}

}  // namespace chaos::topology
