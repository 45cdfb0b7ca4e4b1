#include "plan/queue/topology.h"

#include <algorithm>

#include "api/condition.h"
#include "plan/common/annotations.h"
#include "plan/common/children.h"
#include "plan/diff.h"
#include "plan/queue/backlog.h"
#include "plan/queue/policies.h"
#include "plan/queue/queue.h"

namespace plan {
namespace {

using api::ScalableApp;
using base::Json;
using base::textAt;

// A broker answers these two from its own memory, so a lost one delays neither.
constexpr const char* kPolicyPoll = "queue/policies";
constexpr const char* kUserPoll = "queue/user";
// Queues are polled by name: programs may have declared thousands of others.
constexpr const char* kQueuePoll = "queue/queues/";
constexpr const char* kColumns =
    "?columns=type,arguments,members,policy,operator_policy,effective_policy_definition,"
    "delivery_limit";
constexpr size_t kMostPolicyBytes = size_t{1} << 20;

constexpr int kOk = 200;
constexpr int kUnauthorized = 401;
constexpr int kNotFound = 404;
constexpr Series kAddsMembersByHttp{3, 12};

std::string pathOf(const char* kind, const std::string& name) {
    return std::string("/api/") + kind + "/%2F/" + pathSegment(name);
}

Json permission() {
    return {{"configure", ".*"}, {"write", ".*"}, {"read", ".*"}};
}

const Json* find(const Json& list, const char* key, const std::string& value) {
    auto found = std::find_if(list.begin(), list.end(),
                              [&](const Json& item) { return textAt(item, key) == value; });
    return found == list.end() ? nullptr : &*found;
}

bool hasAll(const Json* seen, const Json& wanted) {
    return seen != nullptr &&
           std::all_of(wanted.items().begin(), wanted.items().end(), [&](const auto& field) {
               auto found = seen->find(field.key());
               return found != seen->end() && base::sameJson(*found, field.value());
           });
}

struct Reply {
    int status = 0;  // 0: none, or none that can be read
    Json body;
};

Reply replyTo(const Observed& observed, const std::string& poll) {
    auto answer = observed.answers.find(poll);
    if (answer == observed.answers.end()) {
        return {};
    }
    if (answer->second.status != kOk) {
        return {answer->second.status, nullptr};
    }
    auto body = base::parseJson(answer->second.body);
    return body ? Reply{kOk, std::move(body).value()} : Reply{};
}

Cause problemOf(const char* reason, const std::string& subject, const std::string& detail) {
    return {.reason = reason, .subject = subject, .detail = detail, .since = "", .needsHelp = true};
}

// From 4.0 a queue reports the limit that its state machine applies. That is not its policy's when
// it has missed the policy, and RabbitMQ does not repair this one setting by itself.
bool appliesItsDeliveryLimit(const Json& report) {
    auto limit = base::intAt(report, "/effective_policy_definition/delivery-limit");
    if (base::at(report, "/delivery_limit") == nullptr || !limit) {
        return true;
    }
    // Of a policy and an argument the stricter one counts. Negative means unlimited.
    int64_t own = base::intAt(report, "/arguments/x-delivery-limit").value_or(-1);
    int64_t wanted = *limit < 0 || own < 0 ? std::max(*limit, own) : std::min(*limit, own);
    return std::max<int64_t>(wanted, -1) ==
           std::max<int64_t>(base::intAt(report, "/delivery_limit").value_or(-1), -1);
}

class Comparison {
  public:
    Comparison(const ScalableApp& app, const Observed& observed, Json policies, Series series)
        : app_(app),
          observed_(observed),
          policies_(std::move(policies)),
          series_(series),
          brokers_(readyBrokers(observed)) {}

    Topology compare(const Reply& user, const std::string& verifiedBefore) {
        out_.known = true;
        bool fallback = putPolicy({kFallbackPolicy, fallbackPolicy(series_)});
        bool allExist = true;
        Json limits = Json::array();
        for (const auto& [queue, deadLetters] : wantedQueues(app_, series_)) {
            bool deadLettersExist = declare(deadLetters, true);
            allExist = declare(queue, deadLettersExist) && deadLettersExist && allExist;
            limits.push_back(queue.policy);
            ++next_;
        }
        const std::string hash = intentHash(limits);
        bool contradicted = !out_.settings.empty() || !out_.queues.empty() || out_.problem;
        if (contradicted) {
            out_.verified = verifiedBefore.empty() ? "" : "none";
        } else {
            out_.verified = silent_ ? verifiedBefore : hash;
            out_.inForce = out_.verified == hash || wasDeclared(app_);
        }
        putUser(user, fallback && allExist);
        return std::move(out_);
    }

  private:
    void putUser(const Reply& user, bool mayConnect) {
        const std::string name = kClientUser;
        if (user.status == kNotFound) {
            std::string password = std::string("${password:") + kClientPurpose + "}";
            out_.settings.push_back(
                put("/api/users/" + name, {{"password", password}, {"tags", ""}}));
            out_.settings.back().passwordAt = "/password";
        } else if (!hasAll(find(user.body, "/vhost", "/"), permission())) {
            out_.inForce = false;
            if (mayConnect) {
                out_.settings.push_back(put(pathOf("permissions", name), permission()));
            }
        }
    }

    // True when the brokers have it already.
    bool putPolicy(const WantedQueue& wanted) {
        if (wanted.policy.is_null()) {
            return true;
        }
        const auto* there = find(policies_, "/name", wanted.name);
        if (hasAll(there, wanted.policy) || hasAll(there, withOtherSpelling(wanted.policy))) {
            return true;
        }
        out_.settings.push_back(put(pathOf("policies", wanted.name), wanted.policy));
        return false;
    }

    static Json withOtherSpelling(Json policy) {
        policy["pattern"] = respelled(textAt(policy, "/pattern"));
        return policy;
    }

    // True when the queue exists.
    bool declare(const WantedQueue& wanted, bool mayDeclare) {
        bool hasPolicy = putPolicy(wanted);
        auto [status, report] = replyTo(observed_, kQueuePoll + wanted.name);
        if (status == kNotFound && hasPolicy && mayDeclare) {
            out_.queues.push_back(
                put(pathOf("queues", wanted.name),
                    {{"durable", true}, {"arguments", {{"x-queue-type", "quorum"}}}}));
        }
        if (status != kOk || textAt(report, "/type").empty()) {
            silent_ = true;
            return false;
        }
        if (textAt(report, "/type") != "quorum") {
            fail(problemOf("QueueNotReplicated", wanted.name,
                           "a program declared it as a classic queue, which only one broker "
                           "keeps: move its messages, stop that program and delete the queue"));
            return true;
        }
        addCopy(wanted.name, report);
        if (hasPolicy && !wanted.policy.is_null()) {
            checkLimits(wanted, report);
        }
        return true;
    }

    void checkLimits(const WantedQueue& wanted, const Json& report) {
        const auto* effective = base::at(report, "/effective_policy_definition");
        if (effective == nullptr) {  // no statistics yet, or no leader
            silent_ = true;
            return;
        }
        const Json& limits = wanted.policy.at("definition");
        auto policy = textAt(report, "/policy");
        if (!policy.empty() && policy != wanted.name && policy != kFallbackPolicy) {
            // An administrator's own policy is respected unless it makes the queue drop messages.
            for (const char* key : {"dead-letter-exchange", "delivery-limit"}) {
                if (limits.contains(key) && !effective->contains(key)) {
                    fail(problemOf("PolicyOverridden", wanted.name,
                                   "the policy `" + policy + "` replaces its limits and has no `" +
                                       key + "`: add that key, or remove the policy"));
                }
            }
            return;
        }
        const bool keepsOldLimit =
            effective->contains("max-length") && !limits.contains("max-length");
        bool current = (hasAll(effective, limits) && !keepsOldLimit) ||
                       !textAt(report, "/operator_policy").empty();
        if (policy != wanted.name || !current || !appliesItsDeliveryLimit(report)) {
            bool plain = hasAll(find(policies_, "/name", wanted.name), wanted.policy);
            out_.settings.push_back(put(pathOf("policies", wanted.name),
                                        plain ? withOtherSpelling(wanted.policy) : wanted.policy));
        }
    }

    // One at a time: a queue takes no further member while one catches up.
    void addCopy(const std::string& queue, const Json& report) {
        const auto& members = base::arrayAt(report, "/members");
        if (members.empty() || series_ < kAddsMembersByHttp) {
            return;
        }
        for (const auto* broker : brokers_) {
            const Json node = "rabbit@" + textAt(*broker, "/metadata/name");
            if (std::find(members.begin(), members.end(), node) == members.end()) {
                out_.copies.push_back(managementCommand(
                    *broker, "POST", pathOf("queues/quorum", queue) + "/replicas/add",
                    {{"node", node}}));
                return;
            }
        }
    }

    void fail(Cause problem) {
        if (!out_.problem) {
            out_.problem = std::move(problem);
        }
    }

    // Each queue by another broker: who declares it leads it.
    PodRequest put(const std::string& path, const Json& body) {
        return managementCommand(*brokers_[next_ % brokers_.size()], "PUT", path, body);
    }

    const ScalableApp& app_;
    const Observed& observed_;
    Json policies_;
    Series series_;
    std::vector<const Json*> brokers_;
    size_t next_ = 0;
    bool silent_ = false;  // some queue has not reported its limits
    Topology out_;
};

}  // namespace

bool wasDeclared(const ScalableApp& app) {
    const auto* before = api::findCondition(app.status.conditions, kQueueCondition);
    return before != nullptr && before->status == api::kTrue &&
           before->observedGeneration == app.generation;
}

std::vector<PodRequest> topologyPolls(const ScalableApp& app, const Observed& observed) {
    const auto* broker = brokerToPoll(observed);
    if (broker == nullptr) {
        return {};
    }
    std::vector out{managementRequest(*broker, kPolicyPoll, "/api/policies/%2F"),
                    managementRequest(*broker, kUserPoll,
                                      std::string("/api/users/") + kClientUser + "/permissions")};
    out.front().mostBytes = kMostPolicyBytes;
    for (const auto& queue : app.queue->queues) {
        for (const auto& name : {nameInBroker(queue), deadLettersOf(queue)}) {
            out.push_back(
                managementRequest(*broker, kQueuePoll + name, pathOf("queues", name) + kColumns));
        }
    }
    return managementPolls(std::move(out), wasDeclared(app));
}

Topology topologyOf(const ScalableApp& app, const Observed& observed) {
    Topology out;
    if (const auto* service = findChild(observed, "Service", queueServiceName(app))) {
        out.verified = annotationOf(*service, kVerifiedAnnotation);
    }
    auto answer = observed.answers.find(kPolicyPoll);
    if (answer == observed.answers.end() || readyBrokers(observed).empty()) {
        return out;
    }
    if (answer->second.status == kUnauthorized) {
        out.problem =
            problemOf("LoginRefused", "",
                      "the brokers have another password for the operator than its key gives: "
                      "restore the Secret `scalableapp-key` that they were created with, or "
                      "replace their passwords (docs/disaster-recovery.md)");
        return out;
    }
    if (answer->second.tooLong) {
        out.problem = problemOf("TooManyPolicies", "",
                                "the brokers' list of policies is longer than 1 MiB: remove those "
                                "that are not needed");
        return out;
    }
    auto policies = replyTo(observed, kPolicyPoll);
    auto user = replyTo(observed, kUserPoll);
    auto series = oldestSeries(app, observed);
    if (!policies.body.is_array() || !series ||
        (!user.body.is_array() && user.status != kNotFound)) {
        return out;
    }
    return Comparison(app, observed, std::move(policies.body), *series).compare(user, out.verified);
}

}  // namespace plan
