// Sends the pending notifications of each ChaosSchedule to the cluster's webhook.
//
//   chaos::WebhookReconciler webhook(client, "/etc/webhook", sink);
//   manager.controller("chaoswebhook", {}, ...);
//
// It is a controller of its own, so a slow receiver delays nothing else. A message leaves the status
// once the receiver has accepted it: a crash at that moment sends it twice, and none is lost.
// Thread safety: reconcile from any thread, for different keys.
#pragma once

#include <stop_token>
#include <string>

#include "base/json.h"
#include "base/result.h"
#include "chaos/controller/event_sink.h"
#include "kube/client.h"
#include "runtime/controller.h"

namespace chaos {

// The request's body, for an item of `status.pendingNotifications`.
base::Json webhookMessage(const kube::ObjectKey& schedule, const base::Json& notification);

class WebhookReconciler {
  public:
    // `folder`: a mounted Secret with `url`, and with `ca.crt` for a private authority. It is read
    // for each message, so a new URL needs no restart.
    WebhookReconciler(kube::Client& client, std::string folder, EventSink events);

    runtime::Outcome reconcile(const kube::ObjectKey& key,
                               const runtime::ReconcileContext& context);

  private:
    // The error has no part of the URL, because the schedule's readers see it.
    base::Status post(const base::Json& message, const std::stop_token& stop) const;

    kube::Client& client_;
    std::string folder_;
    EventSink events_;
};

}  // namespace chaos
