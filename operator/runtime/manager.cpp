#include "runtime/manager.h"

#include <algorithm>
#include <atomic>
#include <cstdlib>
#include <limits>
#include <thread>
#include <utility>
#include <vector>

#include "base/log.h"
#include "runtime/alarm.h"
#include "runtime/boot_clock.h"
#include "runtime/heap.h"
#include "runtime/identity.h"
#include "runtime/informer_set.h"
#include "runtime/wakeup.h"

namespace runtime {
namespace {

using namespace std::chrono_literals;

// After a lost lease nothing may be waited for: what is not gone by then is cut off.
constexpr auto kLostLimit = 2s;
// After the grace: for reconciles to notice that they are to end, events, the lease's release.
constexpr auto kGoodbyeLimit = 5s;
// No key is taken during the grace, so a reconcile that hangs would keep every other one waiting.
constexpr std::chrono::milliseconds kReconcileGrace = 5s;
constexpr std::chrono::milliseconds kUntilListed = 500ms;
constexpr std::chrono::milliseconds kUntilPermitted = 2s;

// "https://10.0.0.1:6443/prefix" -> "10.0.0.1:6443"
std::string hostOf(const std::string& server) {
    auto begin = server.find("//");
    auto host = begin == std::string::npos ? server : server.substr(begin + 2);
    return host.substr(0, host.find('/'));
}

}  // namespace

struct Manager::Impl {
    explicit Impl(ManagerOptions theOptions);

    kube::ClientOptions clientOptions();
    void serve();
    ServerResponse ready() const;
    std::string hungReconcile();
    bool keepGoing(std::chrono::milliseconds patience);
    void tellOfProgress(Informer& informer);
    bool awaitSync();
    void lead();
    void awaitEnd();
    void stopAll();
    void startOverIfLost() const;
    Alarm::Bell deadline(std::chrono::milliseconds limit);

    ManagerOptions options;
    Wakeup wakeup;  // before any thread starts
    const base::Clock& clock = base::systemClock();
    Metrics metrics;
    std::shared_ptr<ServerHealth> health = std::make_shared<ServerHealth>();
    std::shared_ptr<kube::Transport> transport;
    kube::Client ungated;  // writes without the lease: for the elector and for standby tasks
    std::unique_ptr<LeaderElector> elector;
    kube::Client gated;
    std::unique_ptr<EventRecorder> events;
    HttpServer http;
    std::shared_ptr<Alarm> alarm = std::make_shared<Alarm>(clock);  // of all informers
    InformerSet informers{metrics};
    std::vector<std::unique_ptr<Controller>> controllers;
    std::atomic<bool> saidHung{false};
    std::vector<std::function<void(std::stop_token)>> tasks;
    std::vector<StandbyTask> standbyTasks;
    std::vector<std::jthread> taskThreads;
    std::atomic<bool> ending{false};
    std::atomic<bool> started{false};
    std::atomic<bool> lost{false};
    Alarm lastAlarm{clock};
    Alarm::Bell lostBell;  // of the elector's thread, until that is joined
};

Manager::Impl::Impl(ManagerOptions theOptions)
    : options(std::move(theOptions)),
      transport(options.transport ? options.transport : kube::makeTransport(options.cluster)),
      ungated(transport, clientOptions()),
      gated(transport, [this] {
          auto gatedOptions = clientOptions();
          gatedOptions.mayWrite = [this] { return elector == nullptr || elector->holds(); };
          return gatedOptions;
      }()) {
    metrics.setHost(hostOf(options.cluster.server));
    auto& leader = options.leader;
    if (leader.lease.namespace_.empty()) {
        leader.lease.namespace_ =
            options.leaseNamespace.empty() ? ownNamespace(options.cluster) : options.leaseNamespace;
    }
    if (leader.lease.name.empty()) {
        leader.lease.name = options.name;
    }
    if (leader.identity.empty()) {
        leader.identity = newIdentity();
    }
    if (options.leaderElection) {
        elector = std::make_unique<LeaderElector>(ungated, leader, bootClock(), metrics);
    }
    events = std::make_unique<EventRecorder>(
        gated, options.reportingController.empty() ? options.name : options.reportingController,
        ownName(), clock, &metrics);
}

kube::ClientOptions Manager::Impl::clientOptions() {
    kube::ClientOptions out;
    out.fieldManager = options.name;
    // A thread has one request at a time, which is limit enough. With a lower one, the lists and
    // writes that hang in some namespaces would take every place.
    out.maxInFlight = std::numeric_limits<int>::max();
    out.observe = [this](const kube::RequestInfo& info) {
        metrics.request(info);
        // A watch is told of at its end, and may have been answered long before: its informer knows
        // whether anybody is there now.
        if (info.httpStatus != 0 && info.verb != "watch") {
            health->reached();
        }
    };
    return out;
}

void Manager::Impl::serve() {
    http.handle("/healthz", [this](const ServerRequest&) -> ServerResponse {
        if (elector != nullptr && !elector->healthy()) {
            return {503, "leader election: the lease ran out without a renewal\n"};
        }
        auto hung = hungReconcile();
        return hung.empty() ? ServerResponse{200, "ok\n"} : ServerResponse{503, hung + "\n"};
    });
    http.handle("/readyz", [this](const ServerRequest&) { return ready(); });
    http.handle("/metrics", [this](const ServerRequest&) -> ServerResponse {
        return {200, metrics.text(), "text/plain; version=0.0.4; charset=utf-8"};
    });
}

// The lease of such a process is renewed all the same: nobody else would take over from it.
std::string Manager::Impl::hungReconcile() {
    for (const auto& controller : controllers) {
        if (auto key = controller->hung()) {
            if (!saidHung.exchange(true)) {
                base::logError(
                    "a reconcile does not end after it was cancelled; this process has to restart",
                    {{"key", key->str()}});
            }
            return "hung: the reconcile of " + key->str();
        }
    }
    return "";
}

ServerResponse Manager::Impl::ready() const {
    auto what = informers.missing();
    return what.empty() ? ServerResponse{200, "ok\n"} : ServerResponse{503, what};
}

// Sleeps until something happens or the patience ends (negative: never). False when the process is
// to end.
bool Manager::Impl::keepGoing(std::chrono::milliseconds patience) {
    if (wakeup.sleep(ending || lost ? 0ms : patience)) {
        base::logInfo("asked to stop by a signal");
        ending = true;
    }
    return !ending && !lost;
}

void Manager::Impl::tellOfProgress(Informer& informer) {
    for (const auto& controller : controllers) {
        informer.onProgress([to = controller.get(), plural = informer.type().plural] {
            to->cacheAdvanced(plural);
        });
    }
}

bool Manager::Impl::awaitSync() {
    auto end = clock.steady() + options.startTimeout;
    bool said = false;
    for (auto what = informers.missing(); !what.empty(); what = informers.missing()) {
        auto left = std::chrono::ceil<std::chrono::milliseconds>(end - clock.steady());
        if (!said && left <= 0ms) {
            said = true;
            std::replace(what.begin(), what.end(), '\n', ' ');
            base::logError(
                "no first list in time: is the definition there, and may this account list and "
                "watch it? Does a NetworkPolicy block the API server?",
                {{"missing", what}, {"apiServer", options.cluster.server}});
        }
        if (!keepGoing(said ? -1ms : left)) {
            return false;
        }
    }
    return true;
}

void Manager::Impl::lead() {
    taskThreads.clear();  // the standby tasks end before a controller writes
    base::logInfo("leading", {{"name", options.name}});
    for (const auto& controller : controllers) {
        controller->start();
    }
    for (const auto& task : tasks) {
        taskThreads.emplace_back([&task](std::stop_token stop) { task(std::move(stop)); });
    }
}

void Manager::Impl::awaitEnd() {
    if (elector == nullptr) {
        lead();
    } else {
        for (const auto& task : standbyTasks) {
            taskThreads.emplace_back([this, &task](const std::stop_token& stop) {
                task(ungated, options.leader.lease, stop);
            });
        }
        elector->start(
            [this] {
                started = true;
                wakeup.ring();
            },
            [this] {
                lost = true;
                // In the midst of a drain, too: what still runs may not write any more, and is not
                // waited for.
                lostBell = deadline(kLostLimit);
                for (const auto& controller : controllers) {
                    controller->beginStop({});
                }
                wakeup.ring();
            });
    }
    constexpr auto kTrimEvery = 30s;
    informers.logUnserved(clock.steady(), options.startTimeout);
    while (keepGoing(kTrimEvery)) {
        informers.logUnserved(clock.steady(), options.startTimeout);
        trimHeap();
        if (started.exchange(false)) {
            lead();
        }
    }
}

void Manager::Impl::startOverIfLost() const {
    if (lost && !ending && options.startOver) {
        options.startOver();
    }
}

Alarm::Bell Manager::Impl::deadline(std::chrono::milliseconds limit) {
    return lastAlarm.at(clock.steady() + limit, [this] {
        base::logError("could not stop in time; cut off");
        startOverIfLost();
        std::_Exit(1);
    });
}

void Manager::Impl::stopAll() {
    auto grace =
        lost ? std::chrono::milliseconds::zero() : std::min(options.grace, kReconcileGrace);
    for (const auto& controller : controllers) {
        controller->beginStop(grace);
    }
    for (auto& thread : taskThreads) {
        thread.request_stop();
    }
    taskThreads.clear();
    for (const auto& controller : controllers) {
        controller->stop();
    }
    informers.stop();
    events.reset();
    if (elector != nullptr) {
        elector->stop(!lost);
    }
    http.stop();
}

Manager::Manager(ManagerOptions options) : impl_(std::make_unique<Impl>(std::move(options))) {
    impl_->serve();
}

Manager::~Manager() {
    impl_->ending = true;
    impl_->stopAll();
}

Informer& Manager::informer(const InformerOptions& options) {
    auto informer = std::make_unique<Informer>(impl_->gated, options, impl_->clock, impl_->metrics,
                                               impl_->alarm);
    informer->share(impl_->health);
    informer->onSynced([impl = impl_.get()] { impl->wakeup.ring(); });
    return impl_->informers.add(std::move(informer));
}

void Manager::start(Informer& late) {
    impl_->tellOfProgress(late);
    late.start();
}

Controller& Manager::controller(const std::string& name, ControllerOptions options,
                                ReconcileFunction reconcile, OnRefused onRefused) {
    if (!options.reached) {
        options.reached = [impl = impl_.get()](const std::string& scope,
                                               const std::string& version) {
            return impl->informers.reached(scope, version);
        };
    }
    auto whenServed = [impl = impl_.get(), reconcile = std::move(reconcile),
                       onRefused = std::move(onRefused)](const kube::ObjectKey& key,
                                                         const ReconcileContext& context) {
        const auto state = impl->informers.stateOf(key.namespace_);
        if (state == Informer::State::NotListed) {
            return Outcome::after(kUntilListed);  // its objects would be taken for missing
        }
        if (state == Informer::State::Refused && onRefused) {
            onRefused(key);
            return Outcome::after(kUntilPermitted);
        }
        return reconcile(key, context);
    };
    return *impl_->controllers.emplace_back(std::make_unique<Controller>(
        name, std::move(options), impl_->metrics, impl_->clock, std::move(whenServed)));
}

void Manager::whileLeading(std::function<void(std::stop_token stop)> task) {
    impl_->tasks.push_back(std::move(task));
}

void Manager::whileStandingBy(StandbyTask task) {
    impl_->standbyTasks.push_back(std::move(task));
}

const std::string& Manager::homeNamespace() const {
    return impl_->options.leader.lease.namespace_;
}

kube::Client& Manager::client() {
    return impl_->gated;
}
EventRecorder& Manager::events() {
    return *impl_->events;
}
Metrics& Manager::metrics() {
    return impl_->metrics;
}
HttpServer& Manager::http() {
    return impl_->http;
}
const base::Clock& Manager::clock() const {
    return impl_->clock;
}

int Manager::run() {
    auto problem = impl_->options.leaderElection ? impl_->options.leader.problem() : "";
    if (!problem.empty()) {
        base::logError(problem);
        return 2;
    }
    const auto required = impl_->informers.require();  // before a probe can ask
    auto port = impl_->http.listen(impl_->options.listenAddress, impl_->options.listenPort);
    if (!port) {
        base::logError(port.error().message);
        return 1;
    }
    base::logInfo("serving probes and metrics",
                  {{"address", impl_->options.listenAddress + ":" + std::to_string(*port)}});
    for (auto* informer : required) {
        start(*informer);
    }
    if (impl_->awaitSync()) {
        base::logInfo("synced", {{"name", impl_->options.name}});
        impl_->awaitEnd();
    }
    auto cutOff = impl_->deadline(impl_->options.grace + kGoodbyeLimit);
    impl_->stopAll();
    impl_->lostBell.reset();
    bool lost = impl_->lost;
    base::logInfo("stopped", {{"reason", lost ? "lease lost" : "asked to"}});
    impl_->startOverIfLost();
    return lost ? 1 : 0;
}

void Manager::shutdown() {
    impl_->ending = true;
    impl_->wakeup.ring();
}

}  // namespace runtime
