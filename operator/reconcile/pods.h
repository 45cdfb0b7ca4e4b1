// How the reconciler talks to an application's pods. poller.h has the implementation.
//
//   auto results = pods.poll(key, plan::pollsOf(app, observed), stop);
//   plan::Plan plan = ...;
//   pods.keepPolling(key, plan.pollEvery);
//   pods.send(key, plan.commands, stop);
//
// Thread safety: from any thread, for different applications at once. Blocking: for the longest
// timeout of the requests, or until `stop`.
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

// By the id of the request. A pod that does not answer in time is left out.
using PodAnswers = std::map<std::string, plan::PodAnswer>;

struct PollResults {
    PodAnswers answers;
    std::map<std::string, base::WallTime> silentSince;
};

class Pods {
  public:
    using Intervals = std::map<std::string, std::chrono::milliseconds>;  // by tier

    virtual ~Pods() = default;

    // Replaces the application's polls, and returns their answers.
    virtual PollResults poll(const kube::ObjectKey& app, std::vector<plan::PodRequest> polls,
                             const std::stop_token& stop) = 0;
    // Repeats these polls until the next poll() or forget().
    virtual void keepPolling(const kube::ObjectKey& app, Intervals shorter) = 0;
    virtual PodAnswers send(const kube::ObjectKey& app,
                            const std::vector<plan::PodRequest>& commands,
                            const std::stop_token& stop) = 0;
    virtual void forget(const kube::ObjectKey& app) = 0;
};

// The requests with their passwords, in the same order. While the password key cannot be read, those
// that need one are empty.
std::vector<std::optional<Question>> withPasswords(const kube::ObjectKey& app,
                                                   const std::vector<plan::PodRequest>& requests,
                                                   Passwords& passwords,
                                                   const std::stop_token& stop);

// Empty if there is no answer, or if it lacks what the request expects.
std::optional<plan::PodAnswer> answerTo(const plan::PodRequest& request,
                                        std::optional<Answer> answer);

// Sends all requests at once, each on a new connection.
PodAnswers askPods(const kube::ObjectKey& app, const std::vector<plan::PodRequest>& requests,
                   Passwords& passwords, const std::stop_token& stop);

}  // namespace reconcile
