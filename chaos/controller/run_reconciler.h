// Reconciles one ChaosRun: reads the cluster, calls the state machine, writes the status, and then
// executes the actions. The state machine (run/machine.h) makes all decisions.
//
// Every status write carries the resourceVersion that the decision was based on. If two processes
// decide on the same state, one gets a conflict and reads again. Different keys can be reconciled
// concurrently.
#pragma once

#include <map>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "base/clock.h"
#include "chaos/controller/claims.h"
#include "chaos/controller/event_sink.h"
#include "chaos/controller/hindrance.h"
#include "chaos/controller/observe.h"
#include "chaos/controller/power.h"
#include "chaos/run/machine.h"
#include "kube/client.h"
#include "runtime/controller.h"
#include "runtime/metrics.h"

namespace chaos {

struct RunOptions {
    std::string probeImage;
    run::Site site;
    Drivers drivers;  // the node power and network commands; must outlive the reconciler
};

class RunReconciler {
  public:
    RunReconciler(kube::Client& client, RunOptions options, EventSink events,
                  runtime::Metrics& metrics, const base::Clock& clock);

    runtime::Outcome reconcile(const kube::ObjectKey& key,
                               const runtime::ReconcileContext& context);

  private:
    // The data that one call of turn() leaves for the next call in the same reconcile. Losing it is
    // harmless, because the state machine then repeats its requests.
    struct Left {
        std::vector<run::ActionResult> results;
        std::vector<std::string> tenantsOf;
    };
    // Reads the cluster and executes one step of the state machine. Returns nullopt if the caller
    // should call it again at once.
    std::optional<runtime::Outcome> turn(run::Run& run, std::string& version, Left& left,
                                         const runtime::ReconcileContext& context);
    kube::ApiResult<run::Seen> look(const run::Run& run, std::vector<std::string> tenantsOf,
                                    const runtime::ReconcileContext& context);
    kube::ApiResult<void> write(run::Run& run, std::string& version, const run::Status& status,
                                const runtime::ReconcileContext& context);
    std::vector<run::ActionResult> actAll(run::Run& run, std::string& version,
                                          const std::vector<run::Action>& actions,
                                          const runtime::ReconcileContext& context);
    run::ActionResult act(run::Run& run, std::string& version, const run::Action& action,
                          const runtime::ReconcileContext& context);
    kube::ApiResult<void> hold(run::Run& run, std::string& version, bool on,
                               const std::stop_token& stop);
    std::optional<kube::ApiError> carryOut(const run::Run& run, const run::Action& action,
                                           std::string& problem, const std::stop_token& stop);
    void publish(const run::Run& run, const run::Seen& seen, const std::vector<run::Note>& notes);
    void initCounters(const run::Run& run);
    void count(const run::Run& run);
    runtime::Outcome afterError(const kube::ApiError& error);
    void noteProgress(bool wrote);
    std::optional<base::WallTime> lastLook(const run::Run& run);
    void noteLook(const run::Run& run, const run::Seen& seen);
    void forgetLook(const kube::ObjectKey& key);

    kube::Client& client_;
    RunOptions options_;
    EventSink events_;
    runtime::Metrics& metrics_;
    Observer observer_;
    // Locks that keep two runs from starting on one application. A lock is held from the check for
    // other runs until the status write that starts the run.
    Claims starting_;
    // When an active run last polled the cluster and saved the result in its status.
    struct Look {
        std::string uid;
        base::WallTime at;
    };
    std::mutex looking_;
    std::map<std::string, Look> looks_;  // by namespace and name
    Hindrance hindrance_;
};

// Parses a ChaosRun. The error names the field that violates the CustomResourceDefinition.
base::Result<run::Run> parseRun(const base::Json& object);

}  // namespace chaos
