#include "cli/load/sources.h"

#include <cmath>

#include "api/labels.h"
#include "api/object.h"
#include "api/pod.h"
#include "base/decimal.h"
#include "base/json.h"
#include "base/text.h"
#include "cli/common/pod_state.h"
#include "cli/common/redis_login.h"
#include "cli/load/embedded.h"
#include "plan/cache/clients.h"
#include "plan/cache/sets.h"
#include "plan/cdn/groups.h"
#include "plan/cdn/nginx.h"
#include "plan/cdn/reports.h"
#include "plan/common/annotations.h"
#include "plan/common/names.h"
#include "plan/common/proxy_usage.h"
#include "plan/database/bundle.h"
#include "plan/database/names.h"
#include "plan/loadbalancer/haproxy/config.h"
#include "plan/pooler/binding.h"
#include "plan/queue/backlog.h"

namespace cli::load {
namespace {

constexpr int kReadingsPerCommand = 30;

// Parses the lines that consist of a name, `separator` and a number into a map from name to number.
Values numbersIn(std::string_view text, char separator) {
    Values out;
    for (const auto& raw : base::split(text, "\n")) {
        const auto line = base::trimmed(raw);
        const size_t at = line.rfind(separator);
        if (at == std::string::npos || line.starts_with('#')) {
            continue;
        }
        if (const auto value = base::decimalNumber(line.substr(at + 1))) {
            out[line.substr(0, at)] = *value;
        }
    }
    return out;
}

Values parseFields(std::string_view text) {
    return numbersIn(text, ':');
}

Values parsePostgres(std::string_view text) {
    auto out = parseFields(text);
    return out.contains(kTransactions) ? out : Values();
}

Values parseRedis(std::string_view text) {
    auto info = parseFields(text);
    if (!info.contains("keyspace_hits")) {
        return {};
    }
    constexpr double kDataBytesPerMiB = 0.6 * 1024 * 1024;  // redis.sh sets maxmemory to 60 %
    const auto room = plan::redisClientRoom(std::lround(info["maxmemory"] / kDataBytesPerMiB));
    // Redis does not count replication and AOF buffers against `maxmemory`.
    return {{kHits, info["keyspace_hits"]},
            {kMisses, info["keyspace_misses"]},
            {kEvictions, info["evicted_keys"]},
            {kMemoryUsed, info["used_memory"] - info["mem_not_counted_for_evict"]},
            {kConnections, info["connected_clients"]},
            {kMaxConnections, std::min(info["maxclients"], static_cast<double>(room))},
            {kMemoryAllowed, info["maxmemory"]}};
}

Values parseHaproxy(std::string_view text) {
    Values out;
    double backends = 0;
    for (const auto& [series, value] : numbersIn(text, ' ')) {
        const auto has = [&name = series](const char* label) { return name.contains(label); };
        const double errors = has("code=\"5xx\"") ? value : 0;
        // Skips backends that are not the application's pods. They forward to another part of
        // HAProxy, the other region or the bucket.
        if (has("proxy=\"retry\"") || has("proxy=\"release.") || has("proxy=\"region.") ||
            has("proxy=\"bucket\"")) {
            continue;
        }
        if (has("proxy=\"public\"")) {
            if (series.starts_with("haproxy_frontend_http_responses_total{")) {
                out[kRequests] += value;
                out[kErrors] += errors;
            } else if (series.starts_with("haproxy_frontend_bytes_out_total{")) {
                out[kBytesSent] = value;
            }
        } else if (series.starts_with("haproxy_backend_http_responses_total{")) {
            out[kWebRequests] += value;
            out[kWebErrors] += errors;
        } else if (series.starts_with("haproxy_backend_current_sessions{") &&
                   (has("proxy=\"web") || has("proxy=\"zone-"))) {
            out[kWebInFlight] += value;
        } else if (series.starts_with("haproxy_backend_response_time_average_seconds{") &&
                   value > 0) {
            auto& mean = out[kWebSeconds];
            mean += (value - mean) / ++backends;
        }
    }
    return out;
}

Values parseEdge(std::string_view text) {
    auto counts = plan::edgeCountsIn({.body = std::string(text)});
    if (!counts) {
        return {};
    }
    const auto count = [&](const char* name) { return static_cast<double>((*counts)[name]); };
    return {{kRequests, count("hit") + count("stale") + count("miss") + count("pass")},
            {kHits, count("hit") + count("stale")},
            {kMisses, count("miss")},
            {kErrors, count("failed")}};
}

Values parseBroker(std::string_view text) {
    constexpr std::string_view kLabel = "queue=\"";
    // "queues" is set even if this RabbitMQ node is the leader of no queue, because the caller
    // treats an empty result as a failed reading.
    Values out{{"queues", 0}};
    for (const auto& [series, value] : numbersIn(text, ' ')) {
        const size_t label = series.find(kLabel);
        if (series.starts_with("rabbitmq_detailed_queue_messages{") && label != std::string::npos) {
            const size_t name = label + kLabel.size();
            out[backlogName(series.substr(name, series.find('"', name) - name))] = value;
            ++out["queues"];
        }
    }
    return out;
}

// Appends the scripts' arguments: the number of readings, the seconds between them and the end
// marker.
std::vector<std::string> withArguments(std::vector<std::string> command) {
    command.insert(command.end(),
                   {std::to_string(kReadingsPerCommand), std::to_string(kSecondsBetweenReadings),
                    std::string(kEndOfReading)});
    return command;
}

std::vector<std::string> shellScript(const std::string& script) {
    return withArguments({"/bin/sh", "-c", script, "sh"});
}

// Returns a script that prints Redis INFO repeatedly. The script saves its arguments first, because
// kAsRedisAdmin reuses "$@" for the arguments of redis-cli.
std::string redisScript() {
    return std::string("left=$1 pause=$2 end=$3; shift 3; ") + kAsRedisApplication + kAsRedisAdmin +
           R"(while [ $((left -= 1)) -ge 0 ]; do redis-cli "$@" info; printf %s "$end"; sleep "$pause"; done)";
}

}  // namespace

std::string backlogName(const std::string& queue) {
    return "backlog{" + queue + "}";
}

Values parseProxyUsage(const std::string& text) {
    const auto usage = plan::proxyUsageIn(text);
    if (!usage) {
        return {};
    }
    return {{kConnections, static_cast<double>(usage->connections)},
            {kMaxConnections, static_cast<double>(usage->maxConnections)},
            {kNearlyFull, usage->nearlyFull ? 1 : 0},
            {kAbandoned, static_cast<double>(usage->abandoned)}};
}

std::optional<Source> sourceOf(const base::Json& pod) {
    const auto tier = labelOf(pod, api::kTierLabel);
    if (tier == plan::kEdgeTier) {
        return Source{.port = plan::kEdgeAdminPort,
                      .path = "/tally/",
                      .parse = parseEdge,
                      .reportsUsage = true};
    }
    if (tier == plan::kBalancerTier) {
        return Source{.port = plan::kBalancerAdminPort,
                      .path = "/metrics?scope=frontend&scope=backend",
                      .parse = parseHaproxy,
                      .reportsUsage = true};
    }
    if (tier == plan::kQueueTier) {
        return Source{
            .port = plan::kBrokerMetricsPort, .path = plan::kBacklogPath, .parse = parseBroker};
    }
    if (tier == plan::kCacheTier) {
        return Source{
            .container = "redis", .command = shellScript(redisScript()), .parse = parseRedis};
    }
    if (tier == plan::kPoolerTier) {
        return Source{.container = "pgbouncer",
                      .command = withArguments(
                          {plan::kBundlePython, "-I", "-c", std::string(kLoadPgbouncerPy)}),
                      .parse = parseFields};
    }
    // Only StatefulSet members have counters. The database tiers also have the pods of Jobs.
    const bool isMember = api::controllerOf(pod).kind == "StatefulSet" &&
                          base::viewAt(api::mainContainer(pod), "/name") == "postgres";
    if ((tier == plan::kDatabaseTier || tier == plan::kShardingTier) && isMember) {
        return Source{.container = "postgres",
                      .command = shellScript(std::string(kLoadPostgresSh)),
                      .parse = parsePostgres};
    }
    return std::nullopt;
}

}  // namespace cli::load
