// The load of an application's pods: CPU and memory from the metrics API, and the servers' counters.
//
//   auto members = load.select("database");
//   std::optional<double> rate = load::perSecond(members, load::kTransactions);
//
// An empty optional means "not measured", which is never shown or judged as zero.
// Thread safety: plain values, pure functions.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "base/json.h"
#include "cli/load/history.h"

namespace cli::load {

// Of a pod's first container, which is the server or the application.
struct PodLoad {
    std::string name;
    std::string tier;
    std::string set = {};   // "sessions", or a further cluster of a sharded database
    std::string role = {};  // of a worker, its name
    bool ready = false;
    bool primary = false;
    std::optional<double> cpu = {};  // cores
    std::optional<double> cpuRequest = {};
    std::optional<double> cpuLimit = {};
    // 1: it can get no more, because of its limit or, without one, because its node is full.
    std::optional<double> cpuShare = {};
    std::optional<double> memory = {};  // bytes
    bool hasCounters = false;
    Summary counters = {};
    // Of an edge, a load balancer, a pooler or the proxy beside Redis. 1: its threads are always
    // busy, or it is at a lower CPU limit.
    std::optional<double> proxyCpuShare = {};
};

using Pods = std::vector<const PodLoad*>;

inline constexpr const char* kCpuAndMemory = "CPU and memory";

struct Load {
    std::vector<PodLoad> pods = {};
    // Why figures are missing, by tier or by kCpuAndMemory.
    std::map<std::string, std::string> notMeasured = {};

    // `set` empty: the whole tier.
    Pods select(const std::string& tier, const std::string& set = "") const;
};

// Some server has not answered twice yet, and has given no reason.
bool awaitsReadings(const Load& load);

// For the end of a measurement: servers that never answered twice, and gave no reason.
void noteMissingRates(Load& load);

// What the metrics API says.
struct Usage {
    std::map<std::string, base::Json> ofPod = {};  // PodMetrics
    std::map<std::string, double> cpuShareOfNode = {};
};

PodLoad podLoadOf(const base::Json& app, const base::Json& pod, const Usage& usage);

// The Kubernetes quantity at the pointer.
std::optional<double> quantityAt(const base::Json& object, const std::string& pointer);

const PodLoad* primaryOf(const Pods& pods);
Pods standbysOf(const Pods& pods);

// Sums over the pods that report the value.
std::optional<double> perSecond(const Pods& pods, const std::string& name);
std::optional<double> lastValue(const Pods& pods, const std::string& name);
std::optional<double> meanValue(const Pods& pods, const std::string& name);
// The mean over the ready pods that have the figure.
std::optional<double> average(const Pods& pods, std::optional<double> PodLoad::*figure);

// The transactions a second of database members, without those that the pooler adds. `status` is
// that of the ScalableApp.
std::optional<double> transactionRate(const base::Json& status, const Pods& members);
// The same correction for the rates in `status.sharding.shards`.
void correctShardRates(base::Json& status);
// The share of its connection limit that the fullest pod uses.
std::optional<double> connectionShare(const Pods& pods);
// Hits among lookups. Empty without lookups.
std::optional<double> hitRate(const Pods& pods);
// The share of a primary's transactions that only read. Empty without transactions.
std::optional<double> readShare(const PodLoad& primary,
                                std::optional<double> transactionsPerSecond);
std::optional<double> diskShare(const PodLoad& member);
std::optional<double> memoryShare(const PodLoad& redis);

// "840", "0.4"; "92 %"; "1.5 GiB"; "250m"
std::string numberText(double value);
std::string percentText(double share);
std::string bytesText(double bytes);
std::string cpuText(double cores);

}  // namespace cli::load
