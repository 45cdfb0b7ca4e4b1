#include "plan/queue/alarms.h"

#include "plan/queue/backlog.h"
#include "plan/queue/topology.h"

namespace plan {
namespace {

constexpr const char* kPoll = "queue/alarms";

// Returns the pod's name from a RabbitMQ node name, which has the form rabbit@POD.
std::string podOf(const std::string& node) {
    return node.substr(node.find('@') + 1);
}

}  // namespace

std::vector<PodRequest> alarmPolls(const api::ScalableApp& app, const Observed& observed) {
    const auto* broker = brokerToPoll(observed);
    if (broker == nullptr) {
        return {};
    }
    auto poll = managementRequest(*broker, kPoll, "/api/health/checks/alarms");
    poll.reusable = wasDeclared(app);
    return {std::move(poll)};
}

std::optional<Cause> alarmOf(const Observed& observed) {
    auto answer = observed.answers.find(kPoll);
    auto check = base::parseJson(answer == observed.answers.end() ? "" : answer->second.body);
    if (!check) {
        return std::nullopt;
    }
    for (const auto& alarm : base::arrayAt(*check, "/alarms")) {
        auto resource = base::textAt(alarm, "/resource");
        bool disk = resource.starts_with("disk");
        if (disk || resource == "memory") {
            return Cause{
                .reason = disk ? "DiskAlarm" : "MemoryAlarm",
                .subject = podOf(base::textAt(alarm, "/node")),
                .detail = std::string("publishers are blocked: empty the queues, or raise ") +
                          (disk ? "`queue.storage.sizeGiB`" : "`queue.resources.limits.memory`")};
        }
    }
    return std::nullopt;
}

}  // namespace plan
