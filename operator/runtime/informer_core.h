// The logic of an informer, without a thread. Each step performs one list, watch or pause, updates
// the cached objects (the store) and calls the handlers. Informer runs it on a thread, and
// tests/simulation on a fiber.
//
// A broken watch connection may just go silent. TCP keep-alive detects a dead peer in 35 s. If the
// peer is alive but sends nothing, the watch is abandoned after:
// - 30 s without data, while the existing objects (the initial events) are still being sent;
// - 3 min without data, if the server is known to send periodic bookmarks;
// - otherwise, 10 s past the watch's server-side timeout, which is 290 s to 580 s.
//
// Call step() from one thread. It blocks until its request ends or a stop is requested. Any thread
// may read the store.
#pragma once

#include <atomic>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <stop_token>
#include <string>
#include <variant>
#include <vector>

#include "runtime/informer.h"
#include "runtime/metrics.h"
#include "runtime/timer.h"
#include "runtime/watcher.h"

namespace runtime {

class InformerCore {
  public:
    // `jitter` returns a random number in [0, 1).
    InformerCore(kube::Client& client, InformerOptions options, const base::Clock& clock,
                 Timer& timer, Metrics& metrics, std::function<double()> jitter);
    InformerCore(const InformerCore&) = delete;
    InformerCore& operator=(const InformerCore&) = delete;

    Store& store() { return store_; }
    const Store& store() const { return store_; }
    const InformerOptions& options() const { return options_; }
    Informer::State state() const;
    // These four functions work as in Informer (informer.h). Call them before the first step().
    void onChange(Informer::Handler handler) { handlers_.push_back(std::move(handler)); }
    void onSynced(std::function<void()> done) { syncedHandlers_.push_back(std::move(done)); }
    void onProgress(std::function<void()> tell) { progressHandlers_.push_back(std::move(tell)); }
    void share(std::shared_ptr<ServerHealth> health) { health_ = std::move(health); }

    void step(const std::stop_token& stop);

    // Updates the metrics that are computed only when they are scraped.
    void refreshMetrics();

  private:
    using Request =
        std::variant<std::monostate, Watcher::StartList, Watcher::StartWatch, Watcher::Pause>;
    // The state of an open watch.
    struct Stream {
        // With `= default`, clang (which builds the fuzzers) would not let std::optional construct
        // a Stream.
        Stream() {}  // NOLINT(modernize-use-equals-default)
        std::stop_source stop{};
        base::SteadyTime ends{};  // when the server-side timeout expires
        bool listing = false;     // the initial events are not complete
        int bookmarks = 0;        // bookmarks received after the initial events
        base::SteadyTime givenUpAt{};
        std::atomic<bool> silent{false};  // the watch was abandoned because no data arrived
        Timer::Bell bell{};
        Timer::Bell reminder{};  // a timer that sends Watcher::Waiting while `listing` is true
    };

    void feed(const Watcher::Input& input);
    void hand(const Watcher::Input& input);
    void perform(const Watcher::StartList& list, const std::stop_token& stop);
    void perform(const Watcher::StartWatch& watch, const std::stop_token& stop);
    void perform(const Watcher::Pause& pause, const std::stop_token& stop);
    void perform(const std::monostate&, const std::stop_token&) { feed(Watcher::Begin{}); }
    base::SteadyTime patience() const;
    void listen();

    void take(const Watcher::StartList& output) { request_ = output; }
    void take(const Watcher::StartWatch& output) { request_ = output; }
    void take(const Watcher::Pause& output) { request_ = output; }
    void take(const Watcher::StopWatch&) { stream_->stop.request_stop(); }
    void take(const Watcher::Upsert& output) { tell(store_.upsert(output.object), false); }
    void take(const Watcher::Erase& output) {
        tell(store_.erase(output.key, output.resourceVersion), false);
    }
    void take(const Watcher::Replace& output);
    void take(const Watcher::Advance& output);
    void take(const Watcher::Trouble& output);
    void take(const Watcher::Healthy&);
    void take(const Watcher::Notice& output);
    void tell(const Store::Change& change, bool initial);
    Metrics::Labels labels() const;

    kube::Client& client_;
    const InformerOptions options_;
    const base::Clock& clock_;
    Timer& timer_;
    Metrics& metrics_;
    const Gauge synced_;
    const Gauge healthy_;
    const Gauge objects_;
    Store store_;
    Watcher watcher_;
    std::mutex watcherMutex_;  // guards `watcher_`, which the timer's thread also uses
    std::vector<Informer::Handler> handlers_;
    std::vector<std::function<void()>> syncedHandlers_;
    std::vector<std::function<void()>> progressHandlers_;
    std::shared_ptr<ServerHealth> health_ = std::make_shared<ServerHealth>();
    Request request_;
    std::optional<Stream> stream_;
    bool bookmarked_ = false;  // the server is known to send periodic bookmarks
    std::string trouble_;      // the last logged kind of error, or empty if healthy
    std::atomic<bool> failing_{false};
    std::atomic<bool> refused_{false};
};

}  // namespace runtime
