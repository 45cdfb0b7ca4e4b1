// Takes the pods of a lost node out of their Services while this operator does not lead. A leader
// that was lost with its zone is replaced only after 15 s, and requests would fail until then.
//
//   standby.nodeLeaseChanged("node-1", lease);       // on each change
//   standby.run(client, leaderLease, stop);          // until this process leads
//
// The rules are the leader's (plan/unreachable.h), with two more that keep operators from undoing
// each other's writes:
// - It acts only if the API server has just shown that the leader missed a renewal of its Lease.
// - It never makes a pod Ready again.
// Thread safety: watchPods before run; nodeLeaseChanged from any thread; run and step from one.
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
    // `lease`: null if it was deleted.
    void nodeLeaseChanged(const std::string& node, const base::Json& lease) {
        nodes_.check(node, lease);
    }

    // `client` has to write without the leader's Lease.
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
    std::string leaderRenewTime_;  // empty: not read since a node became overdue
    base::SteadyTime leaderRenewedAt_;
};

}  // namespace reconcile
