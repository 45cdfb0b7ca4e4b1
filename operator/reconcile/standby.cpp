#include "reconcile/standby.h"

#include <algorithm>
#include <condition_variable>
#include <exception>
#include <functional>
#include <mutex>
#include <optional>
#include <utility>

#include "api/scalable_app.h"
#include "base/log.h"
#include "plan/common/region.h"
#include "plan/unreachable.h"
#include "reconcile/ask.h"
#include "reconcile/resources.h"
#include "runtime/time_limit.h"

namespace reconcile {
namespace {

using namespace std::chrono_literals;

constexpr auto kStandbyPause = 250ms;
// The leader counts as absent after this long without a renewal. It normally renews every 2 s.
constexpr auto kLeaderOverdue = 3s;
// A standby operator stops handling a node whose Lease renewal is this late, because Kubernetes has
// by then marked the node's pods as not ready.
constexpr auto kLeftToKubernetes = 1min;
// The number of apps probed in one batch. It limits the pods in memory and the open connections.
constexpr size_t kAppsPerProbe = 50;
// The timeout of one pod patch. It is short, because patches are sent one at a time, and an
// admission webhook that hangs in one namespace would delay all others.
constexpr auto kStandbyPatchLimit = 2s;

struct AffectedApp {
    api::ScalableApp app;
    plan::Observed seen;  // holds only the application's pods
    std::vector<plan::PodRequest> polls;
};

// Collects an application's pods and the requests that probe them. Returns nullopt for an
// application that the leading operator would also skip.
std::optional<AffectedApp> affectedApp(const Observer& observer, const kube::ObjectKey& key,
                                       const std::set<std::string>& overdue, base::WallTime now) {
    const auto object = observer.app(key);
    if (object == nullptr || object->meta().deleting) {
        return std::nullopt;
    }
    auto app = api::parseScalableApp(object->json(), api::UnknownFields::Ignore);
    if (!app || app->management == api::Management::Observe) {
        return std::nullopt;
    }
    auto pods = observer.family(object->meta());
    std::erase_if(pods, [](const kube::ObjectPtr& child) { return child->meta().kind != "Pod"; });
    AffectedApp out{.app = plan::limitedToRegion(*app).value_or(*app), .seen = {}, .polls = {}};
    out.seen.children = treesOf(std::move(pods));
    out.seen.now = now;
    out.seen.overdueNodes = overdue;
    out.polls = plan::reachabilityPolls(out.app, out.seen);
    return out;
}

void probePodsOf(std::vector<AffectedApp>& apps, const std::stop_token& stop) {
    std::vector<Question> questions;
    for (const auto& one : apps) {
        for (const auto& poll : one.polls) {
            questions.push_back({.address = poll.address,
                                 .port = static_cast<uint16_t>(poll.port),
                                 .path = poll.path,
                                 .method = poll.method,
                                 .within = poll.within});
        }
    }
    const auto answers = askAll(questions, stop);
    auto answer = answers.begin();
    for (auto& one : apps) {
        for (const auto& poll : one.polls) {
            if (const auto& got = *answer++) {
                one.seen.answers[poll.id] = {got->status, ""};
            } else {
                one.seen.silentSince[poll.id] = one.seen.now;
            }
        }
    }
}

// Marks the unreachable pods as not ready. Returns false if a patch timed out. A failed patch is
// planned again in the next pass if it is still needed.
bool markPodsOf(const AffectedApp& one, kube::Client& client, const std::stop_token& stop) {
    for (const auto& patch : plan::notReadyPatches(one.app, one.seen)) {
        const kube::ObjectKey pod{patch.namespace_, patch.name};
        const runtime::TimeLimit limit(kStandbyPatchLimit, stop);
        const auto written =
            client.patch(*childType(patch.apiVersion, patch.kind), pod, kube::PatchType::JsonPatch,
                         patch.operations, limit.token(), patch.subresource);
        if (written) {
            base::logInfo("marked a pod as not ready in the leader's absence",
                          {{"object", pod.str()}});
        } else {
            base::logInfo("patch refused",
                          {{"object", pod.str()}, {"error", written.error().str()}});
        }
        if (limit.passed()) {
            return false;
        }
    }
    return true;
}

// Runs `work` and logs any exception, so that one application's bad data cannot end the process.
void forOneApp(const kube::ObjectKey& key, const std::function<void()>& work) {
    try {
        work();
    } catch (const std::exception& error) {
        base::logError("cannot look after the pods on a lost node",
                       {{"key", key.str()}, {"error", error.what()}});
    }
}

}  // namespace

void Standby::run(kube::Client& client, const kube::ObjectKey& leaderLease,
                  const std::stop_token& stop) {
    std::mutex mutex;
    std::condition_variable_any stopped;
    std::unique_lock lock(mutex);
    while (!stop.stop_requested()) {
        step(client, leaderLease, stop);
        stopped.wait_for(lock, stop, kStandbyPause, [] { return false; });
    }
}

void Standby::step(kube::Client& client, const kube::ObjectKey& leaderLease,
                   const std::stop_token& stop) {
    const auto overdue = nodes_.overdueForLessThan(kLeftToKubernetes);
    if (overdue.empty()) {
        leaderRenewTime_.clear();
        return;
    }
    if (!leaderIsAbsent(client, leaderLease, stop)) {
        return;
    }
    const auto keys = appsOn(overdue);
    // The namespace in which a patch timed out. Its other apps wait for the next pass.
    std::string slowNamespace;
    for (auto key = keys.begin(); key != keys.end();) {
        std::vector<AffectedApp> apps;
        for (; key != keys.end() && apps.size() < kAppsPerProbe; ++key) {
            if (key->namespace_ == slowNamespace) {
                continue;
            }
            forOneApp(*key, [&] {
                if (auto one = affectedApp(observer_, *key, overdue, clock_.wall())) {
                    apps.push_back(std::move(*one));
                }
            });
        }
        probePodsOf(apps, stop);
        // Change no pods if the probes were cancelled, which makes pods look unreachable, or if the
        // leader has come back meanwhile.
        if (stop.stop_requested() || !leaderIsAbsent(client, leaderLease, stop)) {
            return;
        }
        for (const auto& one : apps) {
            forOneApp({one.app.namespace_, one.app.name}, [&] {
                if (one.app.namespace_ != slowNamespace && !markPodsOf(one, client, stop)) {
                    slowNamespace = one.app.namespace_;
                }
            });
        }
    }
}

// Reads the leader's Lease from the API server instead of a cache, because a stalled watch would
// make a healthy leader look absent.
bool Standby::leaderIsAbsent(kube::Client& client, const kube::ObjectKey& leaderLease,
                             const std::stop_token& stop) {
    const auto lease = client.get(kLeaseType, leaderLease, stop);
    const auto renewTime = lease ? base::textAt((*lease)->json(), "/spec/renewTime") : "";
    base::WallTime renewed;
    if (!base::parseTime(renewTime, renewed)) {
        return false;
    }
    const auto now = clock_.steady();
    if (const auto known = std::exchange(leaderRenewTime_, renewTime); known != renewTime) {
        leaderRenewedAt_ = now;
        // On the first read, the Lease's own timestamp gives its age. For later renewals, the age
        // is measured from when this process first saw them.
        if (known.empty()) {
            const auto wall = clock_.wall();
            leaderRenewedAt_ -= wall - std::clamp(renewed, wall - kLeaderOverdue, wall);
        }
    }
    return now - leaderRenewedAt_ >= kLeaderOverdue;
}

// Returns the apps with a pod on these nodes. It searches the pods' JSON text, because parsing all
// pods would take seconds.
std::set<kube::ObjectKey> Standby::appsOn(const std::set<std::string>& nodes) const {
    constexpr std::string_view kField = R"("nodeName":")";
    std::set<kube::ObjectKey> out;
    for (const auto* store : pods_) {
        for (const auto& pod : store->list()) {
            const std::string_view text = pod->text();
            for (auto at = text.find(kField); at != std::string_view::npos;
                 at = text.find(kField, at)) {
                at += kField.size();
                if (nodes.contains(std::string(text.substr(at, text.find('"', at) - at)))) {
                    out.insert(appOf(pod->meta()));
                }
            }
        }
    }
    return out;
}

}  // namespace reconcile
