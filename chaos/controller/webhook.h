// Sends the pending notifications of each ChaosSchedule to the cluster's webhook.
//
// This is a separate controller, so a slow receiver delays nothing else. A message is removed from
// the status only after the receiver has accepted it, so a crash can duplicate a message but not
// lose one. Different keys can be reconciled concurrently.
#pragma once

#include <stop_token>
#include <string>

#include "base/json.h"
#include "base/result.h"
#include "chaos/controller/event_sink.h"
#include "chaos/model/schedule_status.h"
#include "kube/client.h"
#include "runtime/controller.h"

namespace chaos {

// Returns the request body for an item of `status.pendingNotifications`.
base::Json webhookMessage(const kube::ObjectKey& schedule, const Notification& notification);

class WebhookReconciler {
  public:
    // `folder` is a mounted Secret with the file `url`, and `ca.crt` for a private certificate
    // authority. The files are read for each message, so a new URL needs no restart.
    WebhookReconciler(kube::Client& client, std::string folder, EventSink events);

    runtime::Outcome reconcile(const kube::ObjectKey& key,
                               const runtime::ReconcileContext& context);

  private:
    // Sends one message. A returned error omits the webhook's URL, which is secret, because the
    // error appears in an event that users of the ChaosSchedule can read.
    base::Status post(const base::Json& message, const std::stop_token& stop) const;

    kube::Client& client_;
    std::string folder_;
    EventSink events_;
};

}  // namespace chaos
