#include "reconcile/node_leases.h"

#include <algorithm>
#include <utility>

namespace reconcile {
namespace {

using namespace std::chrono_literals;
using std::chrono::milliseconds;

// Returns how long to wait for the next renewal, 11 s by default. A kubelet renews after a quarter
// of the lease duration plus up to 4 % of jitter, and 600 ms are added for the request and the
// watch.
milliseconds renewalPeriod(const base::Json& lease) {
    constexpr int64_t kDefaultSeconds = 40;
    const auto seconds = base::intAt(lease, "/spec/leaseDurationSeconds").value_or(kDefaultSeconds);
    return milliseconds(seconds * 260) + 600ms;
}

}  // namespace

// Returns the time until the next renewal is due, or nullopt if the node has no renewed Lease.
std::optional<milliseconds> NodeLeases::timeLeft(const std::string& node, const base::Json& lease) {
    const auto renewTime = base::textAt(lease, "/spec/renewTime");
    base::WallTime renewed;
    if (!base::parseTime(renewTime, renewed)) {
        renewals_.erase(node);
        return std::nullopt;
    }
    const auto now = clock_.steady();
    auto [known, first] = renewals_.try_emplace(node);
    auto& renewal = known->second;
    if (std::exchange(renewal.renewTime, renewTime) != renewTime) {
        renewal.nextDue = now + renewalPeriod(lease);
        // The first time that a Lease is seen, count from its own timestamp instead of from now. A
        // new operator leader then immediately notices nodes that failed along with the old leader.
        if (first) {
            const auto wall = clock_.wall();
            renewal.nextDue -= wall - std::clamp(renewed, wall - 24h, wall);
        }
    }
    return std::chrono::ceil<milliseconds>(renewal.nextDue - now);
}

NodeLeases::Result NodeLeases::check(const std::string& node, const base::Json& lease) {
    const std::lock_guard lock(mutex_);
    const auto left = timeLeft(node, lease);
    const bool overdue = left && *left <= 0ms;
    Result out{.affected = {}, .dueIn = overdue ? std::nullopt : left};
    if (overdue ? overdue_.insert(node).second : overdue_.erase(node) > 0) {
        for (const auto& [app, nodes] : nodesOfApps_) {
            if (nodes.contains(node)) {
                out.affected.push_back(app);
            }
        }
    }
    return out;
}

std::set<std::string> NodeLeases::overdueFor(const kube::ObjectKey& app,
                                             const std::vector<base::Json>& children) {
    std::set<std::string> nodes;
    for (const auto& child : children) {
        if (auto node = base::stringAt(child, "/spec/nodeName")) {
            nodes.insert(std::move(*node));
        }
    }
    const std::lock_guard lock(mutex_);
    nodesOfApps_[app] = nodes;
    std::erase_if(nodes, [this](const std::string& node) { return !overdue_.contains(node); });
    return nodes;
}

std::set<std::string> NodeLeases::overdueForLessThan(milliseconds limit) {
    const std::lock_guard lock(mutex_);
    const auto now = clock_.steady();
    std::set<std::string> out;
    for (const auto& [node, renewal] : renewals_) {
        if (renewal.nextDue <= now && now < renewal.nextDue + limit) {
            out.insert(node);
        }
    }
    return out;
}

void NodeLeases::forget(const kube::ObjectKey& app) {
    const std::lock_guard lock(mutex_);
    nodesOfApps_.erase(app);
}

}  // namespace reconcile
