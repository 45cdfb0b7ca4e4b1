// Starts the runs of a ChaosSchedule when they are due. What is due is decided in
// schedule/decide.h; here are the reads and the writes, in the order that survives a crash: the run
// first (its name is made of the scheduled time, so a second start finds it there), then
// lastScheduleTime, then what is to be removed.
//
//   chaos::ScheduleReconciler schedules(client, sink, metrics, clock);
//   manager.controller("chaosschedule", {}, [&](auto& key, auto& context) {
//       return schedules.reconcile(key, context); });
//
// Thread safety: reconcile from any thread, for different keys.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "api/chaos_schedule.h"
#include "base/clock.h"
#include "base/json.h"
#include "base/result.h"
#include "chaos/controller/run_reconciler.h"
#include "chaos/schedule/decide.h"
#include "kube/client.h"
#include "runtime/controller.h"

namespace chaos {

class ScheduleReconciler {
  public:
    // `notifies`: a webhook sends what the status lists in `pendingNotifications`.
    ScheduleReconciler(kube::Client& client, EventSink events, runtime::Metrics& metrics,
                       const base::Clock& clock, bool notifies = false);

    runtime::Outcome reconcile(const kube::ObjectKey& key,
                               const runtime::ReconcileContext& context);

  private:
    kube::ApiResult<void> lookAtApp(const kube::ObjectKey& app, schedule::Seen& seen,
                                    const std::stop_token& stop);
    // Nothing: it was done. Otherwise how the reconcile ends.
    std::optional<runtime::Outcome> carryOut(const base::Json& object,
                                             const schedule::Decision& decision,
                                             const std::stop_token& stop);
    std::optional<runtime::Outcome> start(const base::Json& object, base::WallTime due,
                                          const std::stop_token& stop);
    runtime::Outcome settle(const base::Json& object, const base::Json& status,
                            std::optional<base::WallTime> wakeAt, const std::stop_token& stop);
    void publishProblem(const kube::ObjectKey& key, const base::Json& status);
    void count(const kube::ObjectKey& key, const std::map<std::string, int64_t>& missed);

    kube::Client& client_;
    EventSink events_;
    runtime::Metrics& metrics_;
    const base::Clock& clock_;
    bool notifies_;
};

// The run of a schedule for one of its times.
base::Result<base::Json> runOfSchedule(const base::Json& schedule, base::WallTime due);

}  // namespace chaos
