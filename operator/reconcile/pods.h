// The interface through which the reconciler talks to an application's pods. poller.h implements
// it.
//
//   auto results = pods.poll(key, plan::pollsOf(app, observed), stop);
//   plan::Plan plan = ...;
//   pods.keepPolling(key, plan.pollEvery);
//   pods.send(key, plan.commands, stop);
//
// Threads may call it concurrently for different applications. A call blocks for at most the
// longest timeout of its requests, or until a stop is requested.
#pragma once

#include <chrono>
#include <map>
#include <optional>
#include <stop_token>
#include <string>
#include <vector>

#include "base/clock.h"
#include "kube/object.h"
#include "plan/plan.h"
#include "reconcile/ask.h"
#include "reconcile/passwords.h"

namespace reconcile {

// Pod responses by request ID. A request that got no response in time has no entry.
using PodAnswers = std::map<std::string, plan::PodAnswer>;

struct PollResults {
    PodAnswers answers;
    std::map<std::string, base::WallTime> silentSince;
};

class Pods {
  public:
    using Intervals = std::map<std::string, std::chrono::milliseconds>;  // poll intervals by tier

    virtual ~Pods() = default;

    // Sends `polls`, which replace the application's previous ones, and returns the answers.
    virtual PollResults poll(const kube::ObjectKey& app, std::vector<plan::PodRequest> polls,
                             const std::stop_token& stop) = 0;
    // Repeats the last poll()'s requests in the background until the next poll() or forget().
    // `shorter` has, by tier, an upper limit for the interval between the repetitions.
    virtual void keepPolling(const kube::ObjectKey& app, Intervals shorter) = 0;
    virtual PodAnswers send(const kube::ObjectKey& app,
                            const std::vector<plan::PodRequest>& commands,
                            const std::stop_token& stop) = 0;
    virtual void forget(const kube::ObjectKey& app) = 0;
};

// Fills in the requests' passwords, and returns the requests as Questions, ready to send, in the
// same order. An entry is nullopt if its password cannot be derived, because the operator's key is
// unreadable.
std::vector<std::optional<Question>> withPasswords(const kube::ObjectKey& app,
                                                   const std::vector<plan::PodRequest>& requests,
                                                   Passwords& passwords,
                                                   const std::stop_token& stop);

// Converts a pod's response to the planner's type. Returns nullopt if there is no response, or its
// body lacks the text `request.expects`.
std::optional<plan::PodAnswer> answerTo(const plan::PodRequest& request,
                                        std::optional<Answer> answer);

// Sends all requests at once, each on a new connection.
PodAnswers askPods(const kube::ObjectKey& app, const std::vector<plan::PodRequest>& requests,
                   Passwords& passwords, const std::stop_token& stop);

}  // namespace reconcile
