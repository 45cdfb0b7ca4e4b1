#include "plan/queue/topology.h"

#include <algorithm>

#include "api/condition.h"
#include "plan/queue/queue.h"
#include "plan/workload/brokers.h"

namespace plan {
namespace {

using api::ScalableApp;
using base::Json;
using base::textAt;

// From the brokers' own memory of the cluster: one that is gone keeps nobody waiting, as it does
// when queues are asked for their state.
constexpr const char* kQuestion = "queue/definitions";
constexpr const char* kDefinitions = "/api/definitions";

constexpr std::chrono::seconds kRound{30};
constexpr std::chrono::seconds kAsked{3};

Json policyOf(const api::MessageQueue& queue) {
    Json limits{{"dead-letter-exchange", ""},  // the default one leads to the queue of that name
                {"dead-letter-routing-key", deadLettersOf(queue)},
                {"dead-letter-strategy", "at-least-once"},
                {"overflow", "reject-publish"},
                {"max-length", queue.maxLength},
                {"delivery-limit", queue.deliveryLimit}};
    if (queue.messageTTLSeconds > 0) {
        limits["message-ttl"] = queue.messageTTLSeconds * 1000;
    }
    return {{"pattern", "^" + queue.name + "$"},
            {"apply-to", "queues"},
            {"priority", 0},
            {"definition", limits}};
}

Json permission() {
    return {{"configure", ".*"}, {"write", ".*"}, {"read", ".*"}};
}

// The item of that name, of the virtual host that everything is in.
const Json* find(const Json& definitions, const char* list, const char* key,
                 const std::string& name) {
    for (const auto& item : base::arrayAt(definitions, list)) {
        if (textAt(item, key) == name && textAt(item, "/vhost", "/") == "/") {
            return &item;
        }
    }
    return nullptr;
}

bool hasAll(const Json* seen, const Json& wanted) {
    return seen != nullptr &&
           std::all_of(wanted.items().begin(), wanted.items().end(), [&](const auto& field) {
               auto found = seen->find(field.key());
               return found != seen->end() && base::sameJson(*found, field.value());
           });
}

bool isQuorumQueue(const Json& queue) {
    return textAt(queue, "/arguments/x-queue-type") == "quorum" ||
           textAt(queue, "/type") == "quorum";
}

class Comparison {
  public:
    Comparison(const Json& definitions, std::vector<const Json*> brokers)
        : definitions_(definitions), brokers_(std::move(brokers)) {}

    Topology compare(const api::Queue& queue) {
        out_.known = true;
        putUser();
        for (const auto& one : queue.queues) {
            auto policy = policyOf(one);
            if (!hasAll(find(definitions_, "/policies", "/name", one.name), policy)) {
                out_.settings.push_back(put("/api/policies/%2F/" + one.name, policy));
            }
            declare(deadLettersOf(one));
            declare(one.name);
            ++next_;
        }
        return std::move(out_);
    }

  private:
    // Rights are refused to a user that is not there yet: they come with the next look.
    void putUser() {
        const std::string name = kClientUser;
        if (find(definitions_, "/users", "/name", name) == nullptr) {
            std::string password = std::string("${password:") + kClientPurpose + "}";
            out_.settings.push_back(
                put("/api/users/" + name, {{"password", password}, {"tags", ""}}));
        } else if (!hasAll(find(definitions_, "/permissions", "/user", name), permission())) {
            out_.settings.push_back(put("/api/permissions/%2F/" + name, permission()));
        }
    }

    void declare(const std::string& name) {
        const auto* there = find(definitions_, "/queues", "/name", name);
        if (there == nullptr) {
            out_.queues.push_back(
                put("/api/queues/%2F/" + name,
                    {{"durable", true}, {"arguments", {{"x-queue-type", "quorum"}}}}));
        } else if (!isQuorumQueue(*there) && !out_.problem) {
            out_.problem = Cause{.reason = "QueueNotReplicated",
                                 .subject = name,
                                 .detail =
                                     "a program has declared it as a classic queue, which one "
                                     "broker alone keeps: delete it, and let programs declare "
                                     "it with `x-queue-type: quorum` or not at all",
                                 .since = "",
                                 .needsHelp = true};
        }
    }

    // Each queue by another broker: who declares it leads it.
    PodRequest put(const std::string& path, const Json& body) {
        auto order = managementRequest(*brokers_[next_ % brokers_.size()], "queue" + path, path);
        order.method = "PUT";
        order.body = base::dumpJson(body);
        return order;
    }

    const Json& definitions_;
    std::vector<const Json*> brokers_;
    size_t next_ = 0;
    Topology out_;
};

}  // namespace

std::string deadLettersOf(const api::MessageQueue& queue) {
    return queue.name + ".dead";
}

bool wasDeclared(const ScalableApp& app) {
    const auto* before = api::findCondition(app.conditions, kQueueCondition);
    return before != nullptr && before->status == api::kTrue &&
           before->observedGeneration == app.generation;
}

std::chrono::milliseconds untilNextRound(base::WallTime now) {
    return std::chrono::ceil<std::chrono::milliseconds>(kRound - now.time_since_epoch() % kRound);
}

bool roundIsDue(const ScalableApp& app, base::WallTime now) {
    return !wasDeclared(app) || now.time_since_epoch() % kRound < kAsked;
}

std::vector<PodRequest> topologyQuestions(const ScalableApp& app, const Observed& observed) {
    const auto* broker = brokerToAsk(observed);
    return broker == nullptr || !roundIsDue(app, observed.now)
               ? std::vector<PodRequest>()
               : std::vector{managementRequest(*broker, kQuestion, kDefinitions)};
}

Topology topologyOf(const ScalableApp& app, const Observed& observed) {
    auto brokers = readyBrokers(observed);
    auto answer = observed.answers.find(kQuestion);
    if (answer == observed.answers.end() || brokers.empty()) {
        return {};
    }
    Topology out;
    if (answer->second.status == 401) {
        out.problem = Cause{.reason = "LoginRefused",
                            .subject = "",
                            .detail =
                                "the brokers have another password for the operator than its "
                                "key gives: restore the Secret `scalableapp-key` that they "
                                "were made with",
                            .since = "",
                            .needsHelp = true};
        return out;
    }
    auto definitions = base::parseJson(answer->second.body);
    return answer->second.status == 200 && definitions
               ? Comparison(*definitions, std::move(brokers)).compare(*app.queue)
               : out;
}

}  // namespace plan
