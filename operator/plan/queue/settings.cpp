#include "plan/queue/settings.h"

#include <algorithm>
#include <cstdlib>
#include <map>

#include "base/quantity.h"

namespace plan {
namespace {

using base::Json;

constexpr const char* kMemory = "memory";
constexpr const char* kDefaultMemory = "512Mi";
constexpr const char* kDefaultCpu = "100m";

// A limit, a request, or a choice of ours: RabbitMQ has to know what it may use.
std::string memoryOf(const api::Resources& given) {
    for (const auto* amounts : {&given.limits, &given.requests}) {
        auto found = amounts->find(kMemory);
        if (found != amounts->end()) {
            return found->second;
        }
    }
    return kDefaultMemory;
}

// Small messages take several times their size in the WAL in memory. With a larger share, a backlog
// of them sets off the memory alarm long before QueueAlmostFull warns.
int64_t walBytes(const api::Resources& given) {
    return brokerMemoryMiB(given) * 1024 * 1024 / 32;
}

// Half of the memory, but a small broker needs more than that when it is idle.
int64_t watermarkMiB(int64_t memory) {
    return std::max(memory / 2, std::min(memory * 3 / 4, kAdvisedBrokerMiB / 2));
}

// Erlang starts one scheduler for each CPU of the node, and each costs memory.
int64_t schedulersOf(const api::Resources& given) {
    constexpr __int128 kCore = 1000000000;
    constexpr __int128 kMost = 1024;
    bool limited = given.limits.contains("cpu");
    const auto& amounts = limited ? given.limits : given.requests;
    auto cpu = base::Quantity::parse(amounts.contains("cpu") ? amounts.at("cpu") : kDefaultCpu);
    __int128 cores = cpu ? (cpu->nanos() + kCore - 1) / kCore : 1;
    return static_cast<int64_t>(std::clamp<__int128>(cores, limited ? 1 : 2, kMost));
}

std::string parametersOf(const api::Queue& queue) {
    std::map<std::string, std::string> values{{"log.console.level", "info"}};
    for (const auto& parameter : queue.parameters) {
        values[parameter.name] = parameter.value;
    }
    std::string out;
    for (const auto& [name, value] : values) {
        out.append(name).append(" = ").append(value).append("\n");
    }
    return out;
}

}  // namespace

int64_t brokerMemoryMiB(const api::Resources& given) {
    constexpr __int128 kMiBInNanos = __int128{1024} * 1024 * 1000000000;
    auto memory = base::Quantity::parse(memoryOf(given));
    return memory ? static_cast<int64_t>(memory->nanos() / kMiBInNanos) : 0;
}

int64_t brokerDiskReserveMiB(const api::Resources& given) {
    return brokerMemoryMiB(given) / 2;
}

Json brokerResources(const api::Resources& given) {
    Json out{{"requests", given.requests}, {"limits", given.limits}};
    if (!given.requests.contains("cpu") && !given.limits.contains("cpu")) {
        out["requests"]["cpu"] = kDefaultCpu;
    }
    // As many CPUs as the broker has schedulers, so the limit hardly throttles it.
    if (!given.limits.contains("cpu")) {
        out["limits"]["cpu"] = std::to_string(schedulersOf(given));
    }
    out["limits"][kMemory] = memoryOf(given);
    if (!given.requests.contains(kMemory)) {
        out["requests"][kMemory] = memoryOf(given);
    }
    return out;
}

std::string brokerSettings(const api::ScalableApp& app) {
    int64_t memory = brokerMemoryMiB(app.queue->resources);
    return "cluster_name = " + app.namespace_ + "/" + app.name +
           "\n"
           // Before 4.3, a broker that is cut off from the majority stops. See also ready.sh.
           "cluster_partition_handling = pause_minority\n"
           // It takes the machine's memory for its own.
           "vm_memory_high_watermark.absolute = " +
           std::to_string(watermarkMiB(memory)) +
           "MiB\n"
           // Held in memory as well; 512 MB when not given. 4.3 takes it from erlangArguments().
           "raft.wal_max_size_bytes = " +
           std::to_string(walBytes(app.queue->resources)) +
           "\n"
           // Publishers are held back before the disk is full: a broker without room does not start
           // again. Not by the size of the disk, which may grow without a restart.
           "disk_free_limit.absolute = " +
           std::to_string(brokerDiskReserveMiB(app.queue->resources)) +
           "MiB\n"
           // The image without the management interface's plug-in switches its figures off.
           "management_agent.disable_metrics_collector = false\n"
           "log.console = true\n"
           "log.file = false\n" +
           parametersOf(*app.queue);
}

std::string erlangArguments(const api::Queue& queue) {
    auto schedulers = std::to_string(schedulersOf(queue.resources));
    return "+S " + schedulers + ":" + schedulers +
           // A lost node is noticed after 5 s (TCP_USER_TIMEOUT, option 18 of level 6) and a process
           // that hangs after 15 s, instead of a minute.
           " -kernel net_ticktime 15"
           " -kernel inet_dist_listen_options [{raw,6,18,<<136,19,0,0>>}]"
           " -kernel inet_dist_connect_options [{raw,6,18,<<136,19,0,0>>}]"
           // Queues report their length every second instead of every 5 s.
           " -rabbit quorum_tick_interval 1000"
           // Clients may declare a queue of the spec without saying that it is a quorum queue. A
           // default queue type would instead break programs that have classic queues of their own.
           " -rabbit quorum_relaxed_checks_on_redeclaration true"
           // 4.3 denies both by default, and so disconnects Celery before 5.7, Spring AMQP's
           // anonymous queues and any client that declares a queue without `durable`.
           " -rabbit permit_deprecated_features"
           " #{transient_nonexcl_queues=>true,queue_master_locator=>true}"
           " -rabbit consumer_disconnected_timeout " +
           std::to_string(kDisconnectedMilliseconds) + " -rabbit quorum_wal_max_size_bytes " +
           std::to_string(walBytes(queue.resources));
}

int64_t consumerTimeoutMilliseconds(const api::Queue& queue) {
    constexpr int64_t kRabbitmqDefault = 1800000;
    for (const auto& parameter : queue.parameters) {
        if (parameter.name == "consumer_timeout") {
            return std::strtoll(parameter.value.c_str(), nullptr, 10);
        }
    }
    return kRabbitmqDefault;
}

}  // namespace plan
