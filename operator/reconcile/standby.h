// Lets an operator that is not the leader (a standby) take the pods of a lost node out of their
// Services. If the leader is lost in the same outage, electing a new one takes 15 s, and requests
// to those pods would fail until then.
//
// A standby follows the same rules as the leader (plan/unreachable.h). Two more rules keep
// operators from undoing each other's writes:
// - A standby acts only if the API server has just shown that the leader missed a Lease renewal.
// - A standby never makes a pod Ready again.
// Call watchPods() before run(). Only nodeLeaseChanged() may be called from other threads.
#pragma once

#include <set>
#include <stop_token>
#include <string>
#include <vector>

#include "base/clock.h"
#include "kube/client.h"
#include "reconcile/node_leases.h"
#include "reconcile/observe.h"

namespace reconcile {

class Standby {
  public:
    Standby(const Observer& observer, const base::Clock& clock)
        : observer_(observer), clock_(clock), nodes_(clock) {}

    void watchPods(const runtime::Store& pods) { pods_.push_back(&pods); }
    // Call this on each change of a node's Lease. `lease` is null if the Lease was deleted.
    void nodeLeaseChanged(const std::string& node, const base::Json& lease) {
        nodes_.check(node, lease);
    }

    // Calls step() repeatedly until `stop`. `client` must be allowed to write without holding the
    // leader's Lease.
    void run(kube::Client& client, const kube::ObjectKey& leaderLease, const std::stop_token& stop);
    // One pass of run(). It sends no request while all nodes renew their Leases.
    void step(kube::Client& client, const kube::ObjectKey& leaderLease,
              const std::stop_token& stop);

  private:
    bool leaderIsAbsent(kube::Client& client, const kube::ObjectKey& leaderLease,
                        const std::stop_token& stop);
    std::set<kube::ObjectKey> appsOn(const std::set<std::string>& nodes) const;

    const Observer& observer_;
    const base::Clock& clock_;
    std::vector<const runtime::Store*> pods_;
    NodeLeases nodes_;
    std::string leaderRenewTime_;  // the last `renewTime` read from the leader's Lease, or empty
    base::SteadyTime leaderRenewedAt_;
};

}  // namespace reconcile
