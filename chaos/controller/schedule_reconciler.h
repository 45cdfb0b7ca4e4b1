// Starts the runs of a ChaosSchedule when schedule/decide.h finds them due. The order of the writes
// survives a crash: first the run, then lastScheduleTime, then the deletions. A run's name contains
// its scheduled time, so a second attempt finds the existing run. Different keys can be reconciled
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
    // `notifies` is true if a webhook sends the status's `pendingNotifications`.
    ScheduleReconciler(kube::Client& client, EventSink events, runtime::Metrics& metrics,
                       const base::Clock& clock, bool notifies = false);

    runtime::Outcome reconcile(const kube::ObjectKey& key,
                               const runtime::ReconcileContext& context);

  private:
    kube::ApiResult<void> lookAtApp(const kube::ObjectKey& app, schedule::Seen& seen,
                                    const std::stop_token& stop);
    // Executes the decision. Returns nullopt on success, or the outcome that ends the reconcile.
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
