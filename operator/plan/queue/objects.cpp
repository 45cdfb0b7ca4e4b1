#include "plan/queue/objects.h"

#include <map>
#include <string>
#include <utility>

#include "plan/common/names.h"
#include "plan/queue/backlog.h"
#include "plan/queue/sets.h"
#include "plan/queue/topology.h"
#include "plan/stateful/secrets.h"

namespace plan {
namespace {

using api::ScalableApp;
using base::Json;

// The port on which rabbitmqctl receives the other brokers' replies, as when it lists queues.
constexpr int64_t kCliPort = 35672;

Json portOf(const char* name, int64_t number) {
    return {{"name", name}, {"port", number}, {"protocol", "TCP"}};
}

}  // namespace

Json clientService(const ScalableApp& app) {
    Json out = childOf(app, "v1", "Service", queueServiceName(app), kQueueTier);
    out["spec"] = {{"selector", selectorFor(app, kQueueTier)},
                   {"ports", Json::array({portOf("amqp", kAmqpPort),
                                          portOf("management", kBrokerManagementPort)})}};
    return out;
}

Json brokerService(const ScalableApp& app, int64_t number) {
    Json out = childOf(app, "v1", "Service", brokerAt(app, number), kQueueTier);
    Json selector = selectorFor(app, kQueueTier);
    selector["statefulset.kubernetes.io/pod-name"] = brokerAt(app, number);
    out["spec"] = {{"selector", std::move(selector)},
                   {"publishNotReadyAddresses", true},
                   {"ports", Json::array({portOf("epmd", 4369), portOf("erlang", 25672),
                                          portOf("cli", kCliPort), portOf("amqp", kAmqpPort),
                                          portOf("management", kBrokerManagementPort)})}};
    return out;
}

void addBrokerSecrets(const ScalableApp& app, const Observed& observed, TierIntents& out) {
    auto put = [&](const std::string& name, const std::map<std::string, std::string>& values) {
        if (secretMayBeMissing(observed, "StatefulSet", brokerName(app), name)) {
            out.secrets.push_back(secretOf(app, name, kQueueTier, values));
        }
    };
    auto password = [](const char* purpose) { return std::string("${password:") + purpose + "}"; };
    const std::string own = password(kOperatorPurpose);
    put(brokerName(app), {{"cookie", password("rabbitmq-cookie")},
                          {"login", kOperatorUser + (":" + own)},
                          {"user.conf", std::string("default_user = ") + kOperatorUser +
                                            "\ndefault_pass = " + own + "\n"}});
    const std::string host = queueHost(app);
    put(queueServiceName(app),
        {{"type", "rabbitmq"},
         {"provider", "scalableapp"},
         {"host", host},
         {"port", std::to_string(kAmqpPort)},
         {"username", kClientUser},
         {"password", password(kClientPurpose)},
         {"uri", std::string("amqp://") + kClientUser + ":" + password(kClientPurpose) + "@" +
                     host + ":" + std::to_string(kAmqpPort)}});
}

}  // namespace plan
