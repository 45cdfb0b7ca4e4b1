// What the message brokers tell those who ask them: the queue's own tier, and the workers, whose
// number follows what waits.
//
//   std::vector<PodRequest> polls = plan::backlogPolls(observed, 2s, digest);
//   std::optional<int64_t> backlog = plan::backlogOf(observed, "commands");   // empty: not known
//
// The backlog comes from the figures for Prometheus: cheap, without a log-in, and the brokers that
// live answer at once when one is gone, which the management interface does not. Thread safety: pure
// functions.
#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "plan/types.h"

namespace plan {

inline constexpr const char* kQueueTier = "queue";
inline constexpr int64_t kBrokerMetricsPort = 15692;
inline constexpr const char* kBacklogPoll = "queue/backlog";
inline constexpr const char* kBacklogPath =
    "/metrics/detailed?vhost=%2F&family=queue_coarse_metrics&family=queue_consumer_count";
inline constexpr int64_t kBrokerManagementPort = 15672;

inline constexpr const char* kOperatorUser = "operator";
inline constexpr const char* kOperatorPurpose = "rabbitmq";

// The queue's name in RabbitMQ: `brokerName`, or else `name`. It may have any printable ASCII
// character, so it needs escaping in a URL. The functions below take these names.
std::string nameInBroker(const api::MessageQueue& queue);
// The same for the item of `queue.queues` that has this `name`.
std::string nameInBroker(const api::ScalableApp& app, const std::string& name);
// The name in RabbitMQ of the queue that gets its dead letters.
std::string deadLettersOf(const api::MessageQueue& queue);

// Brokers that can be polled: they run, have an address and are not terminating.
std::vector<const base::Json*> runningBrokers(const Observed& observed);
std::vector<const base::Json*> readyBrokers(const Observed& observed);

inline constexpr std::chrono::seconds kBrokerTurn{30};

// A ready broker, and another one after each turn, so that one on a lost node is not polled for long.
// Null: none is ready.
const base::Json* brokerToAsk(const Observed& observed);

// To the management interface.
PodRequest managementRequest(const base::Json& broker, const std::string& id,
                             const std::string& path);

PodRequest managementCommand(const base::Json& broker, const char* method, const std::string& path,
                             const base::Json& body);
// A name as part of such a path.
std::string pathSegment(const std::string& name);

// The brokers' definitions rarely change and cost them CPU to report, so these are polled every 30 s.
// Once the queues are `settled`, a reconcile uses the poller's last answers.
std::vector<PodRequest> managementPolls(std::vector<PodRequest> polls, bool settled);

std::vector<PodRequest> backlogPolls(const Observed& observed, std::chrono::milliseconds every,
                                     const Digest& digest);

// The backlog in one broker's answer. Empty: that broker does not lead the queue.
std::optional<int64_t> backlogIn(const PodAnswer& answer, const std::string& queue);

// The same without the messages that consumers have, which `maxLength` does not count.
std::optional<int64_t> waitingIn(const PodAnswer& answer, const std::string& queue);

// On the volume of the broker that answered. Empty: it has not measured that.
std::optional<int64_t> freeDiskMiBIn(const PodAnswer& answer);

// Messages wait in the queue, which has no consumer, and no client is working on one.
bool isUnattendedIn(const PodAnswer& answer, const std::string& queue);
bool isUnattended(const Observed& observed, const std::string& queue);

// Some broker has more queues than its answer may hold.
bool backlogIsCutOff(const Observed& observed);

// Messages that wait in the queue or are being worked on. Only the broker that leads the queue
// knows: without its answer nobody does.
std::optional<int64_t> backlogOf(const Observed& observed, const std::string& queue);

// The pod that leads the queue. Empty while none or several say so.
std::string leaderOf(const Observed& observed, const std::string& queue);

// Nobody leads the queue, or the answers do not come through.
bool brokersAreSilent(const Observed& observed,
                      std::chrono::seconds time = std::chrono::seconds(15));

std::vector<PodRequest> clientPolls(const Observed& observed);

// How many messages each client, by its address, has and has not confirmed; those that have none may
// be missing. Empty: not known.
std::optional<std::map<std::string, int64_t>> unacknowledgedByClient(const Observed& observed);

}  // namespace plan
