// Polls the pods of all applications on one thread, so that an idle application needs no reconcile.
//
//   reconcile::Poller poller(passwords, clock, {.changed = enqueue, .counted = addToMetrics});
//
// A reconcile sends its polls again and waits for them, so no pod is deleted, switched over or scaled
// away on a stored answer. It skips two kinds: reusable polls, which get the last answer, and polls
// that keep timing out, which stay unanswered. Between reconciles the poller repeats every poll and
// calls `changed` when a digest differs from the previous one.
//
// Thread safety: see pods.h. The callbacks run on the poller's thread and must not call the poller.
#pragma once

#include <functional>
#include <memory>

#include "reconcile/pods.h"

namespace reconcile {

class Poller final : public Pods {
  public:
    struct Callbacks {
        std::function<void(const kube::ObjectKey& app)> changed;
        // For each answer between reconciles to a poll with `hasCounts` or a gauge.
        std::function<void(const kube::ObjectKey& app, const plan::PodRequest& poll,
                           const plan::PodAnswer& answer)>
            counted;
    };

    // `passwords` and `clock` must outlive it.
    Poller(Passwords& passwords, const base::Clock& clock, Callbacks callbacks);
    ~Poller() override;
    Poller(const Poller&) = delete;
    Poller& operator=(const Poller&) = delete;

    PollResults poll(const kube::ObjectKey& app, std::vector<plan::PodRequest> polls,
                     const std::stop_token& stop) override;
    void keepPolling(const kube::ObjectKey& app, Intervals shorter) override;
    // Also discards the stored answers, which the commands make stale.
    PodAnswers send(const kube::ObjectKey& app, const std::vector<plan::PodRequest>& commands,
                    const std::stop_token& stop) override;
    // No callback for this application runs after it returns.
    void forget(const kube::ObjectKey& app) override;

    // Ends the thread. Only the destructor may be called afterwards.
    void stop();

  private:
    class Loop;
    Passwords& passwords_;
    std::unique_ptr<Loop> loop_;
};

}  // namespace reconcile
