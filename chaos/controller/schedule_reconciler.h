// Starts the runs of a ChaosSchedule when schedule/decide.h finds them due. It creates the run,
// then writes lastScheduleTime, and then deletes old runs. A crash in between starts no run twice,
// because a run's name contains its scheduled time. Different schedules can be reconciled
// concurrently.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "api/chaos_schedule.h"
#include "base/clock.h"
#include "base/json.h"
#include "base/result.h"
#include "chaos/controller/run_reconciler.h"
#include "chaos/model/schedule_status.h"
#include "chaos/schedule/decide.h"
#include "kube/client.h"
#include "runtime/controller.h"

namespace chaos {

class ScheduleReconciler {
  public:
    // `notifies` is true if a webhook is configured to send `status.pendingNotifications`.
    ScheduleReconciler(kube::Client& client, EventSink events, runtime::Metrics& metrics,
                       const base::Clock& clock, bool notifies = false);

    runtime::Outcome reconcile(const kube::ObjectKey& key,
                               const runtime::ReconcileContext& context);

  private:
    kube::ApiResult<void> lookAtApp(const kube::ObjectKey& app, schedule::Seen& seen,
                                    const std::stop_token& stop);
    // Aborts and starts runs as decided. Returns nullopt on success, or the reconcile's outcome.
    std::optional<runtime::Outcome> carryOut(const base::Json& object,
                                             const schedule::Decision& decision,
                                             const std::stop_token& stop);
    std::optional<runtime::Outcome> start(const base::Json& object, base::WallTime due,
                                          const std::stop_token& stop);
    runtime::Outcome settle(const base::Json& object, const ScheduleStatus& status,
                            std::optional<base::WallTime> wakeAt, const std::stop_token& stop);
    void publishProblem(const kube::ObjectKey& key, const ScheduleStatus& status);
    void count(const kube::ObjectKey& key, const std::map<std::string, int64_t>& missed);

    kube::Client& client_;
    EventSink events_;
    runtime::Metrics& metrics_;
    const base::Clock& clock_;
    bool notifies_;
};

// Builds the ChaosRun that a schedule starts for the time `due`.
base::Result<base::Json> runOfSchedule(const base::Json& schedule, base::WallTime due);

}  // namespace chaos
