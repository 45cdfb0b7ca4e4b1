// Polls the pods of all applications on one thread, so that an idle application needs no reconcile.
//
// A reconcile resends its polls and waits for them, so no pod is deleted, switched over or scaled
// away because of a stale response. The exceptions are reusable polls, which return the last
// response, and polls that keep timing out, which stay unanswered. Between reconciles, the poller
// repeats every poll and calls `changed` when the digest of a response changes.
//
// See pods.h for thread safety. The callbacks run on the poller's thread and must not call the
// poller.
#pragma once

#include <functional>
#include <memory>

#include "reconcile/pods.h"

namespace reconcile {

class Poller final : public Pods {
  public:
    struct Callbacks {
        std::function<void(const kube::ObjectKey& app)> changed;
        // Called between reconciles for each response to a poll that has `hasCounts` or a gauge.
        std::function<void(const kube::ObjectKey& app, const plan::PodRequest& poll,
                           const plan::PodAnswer& answer)>
            counted;
    };

    // `passwords` and `clock` must outlive the poller.
    Poller(Passwords& passwords, const base::Clock& clock, Callbacks callbacks);
    ~Poller() override;
    Poller(const Poller&) = delete;
    Poller& operator=(const Poller&) = delete;

    PollResults poll(const kube::ObjectKey& app, std::vector<plan::PodRequest> polls,
                     const std::stop_token& stop) override;
    void keepPolling(const kube::ObjectKey& app, Intervals shorter) override;
    // Sends the commands and discards the stored responses, which the commands make stale.
    PodAnswers send(const kube::ObjectKey& app, const std::vector<plan::PodRequest>& commands,
                    const std::stop_token& stop) override;
    // Stops the application's polls. No callback for the application runs after this call returns.
    void forget(const kube::ObjectKey& app) override;

    // Stops the poller's thread. Only the destructor may be called afterwards.
    void stop();

  private:
    class Loop;
    Passwords& passwords_;
    std::unique_ptr<Loop> loop_;
};

}  // namespace reconcile
