#include "chaos/ledger/ledger.h"

#include <algorithm>
#include <condition_variable>
#include <deque>
#include <mutex>
#include <optional>
#include <thread>
#include <vector>

#include "chaos/probe/recorder.h"

namespace chaos::ledger {
namespace {

using namespace std::chrono_literals;
using Steady = std::chrono::steady_clock;
using Micros = std::chrono::microseconds;

// Reading everything back may take a tenth of the time, unless nobody would wait for it any more.
constexpr int kRest = 10;
constexpr auto kLongestRest = 15s;
constexpr auto kReading = 10s;
// The pod's grace period (pods/pod.cpp) has to cover kReading and these two.
constexpr auto kLastReading = 5s;
constexpr auto kRemoving = 20s;
// After a fault the Service may still route a connection to a lost server, where it hangs.
constexpr auto kOneRemoval = 3s;
constexpr auto kAgain = 250ms;

}  // namespace

struct Ledger::Impl {
    struct Due {
        int64_t record = 0;
        Micros intended{0};
    };

    Impl(LedgerOptions given, Store& place, std::string name,
         std::function<void(const std::string&)> sink, const base::Clock& time)
        : options(given),
          store(place),
          view(std::move(name)),
          write(std::move(sink)),
          clock(time),
          recorder([this](const probe::Second& second) { say(writeSecond(second, view)); },
                   probe::Gaps::BetweenAnswers) {}

    void say(const std::string& line) {
        std::lock_guard lock(writing);
        write(line);
    }
    Micros since(Steady::time_point time) const {
        return std::chrono::duration_cast<Micros>(time - start);
    }
    Micros intendedOf(int64_t record) const {
        return Micros(record * 1'000'000 / options.writesPerSecond);
    }

    base::Status begin();
    void pace();
    void becomeDue(Micros now);
    void giveUpWaiting(Micros now);
    void finish(const Due& one, Outcome outcome);
    void serve(int number);
    bool waitForTurn();
    void opened(Outcome outcome);
    std::optional<Due> take();
    void readRegularly();
    void readBack(std::chrono::seconds within);
    void remove();

    LedgerOptions options;
    Store& store;
    std::string view;
    std::function<void(const std::string&)> write;
    const base::Clock& clock;
    std::mutex writing;

    std::mutex mutex;  // of everything below
    std::condition_variable work;
    std::condition_variable tick;
    probe::Recorder recorder;
    Records acknowledged;
    std::deque<Due> due;
    Steady::time_point start;
    int64_t next = 0;
    int64_t outstanding = 0;
    int open = 0;                    // lines
    Outcome unopened = Outcome::Ok;  // why the last one could not be opened
    bool wary = false;               // the server was last seen to be gone
    Steady::time_point nextAttempt;  // to open a line, while wary
    bool stopped = false;
    bool over = false;
};

// The database may be failing over right now.
base::Status Ledger::Impl::begin() {
    auto until = Steady::now() + options.startWithin;
    for (;;) {
        auto ready = store.prepare(std::min(until, Steady::now() + kReading));
        std::unique_lock lock(mutex);
        if (ready || stopped || Steady::now() + kAgain >= until) {
            return ready;
        }
        tick.wait_for(lock, kAgain);
    }
}

// Ends when every write has come out.
void Ledger::Impl::pace() {
    std::unique_lock lock(mutex);
    for (;;) {
        auto now = since(Steady::now());
        becomeDue(now);
        giveUpWaiting(now);
        recorder.flush(std::min(now, intendedOf(next)), clock.wall());
        over = stopped || intendedOf(next) >= options.duration;
        if (over && outstanding == 0) {
            break;
        }
        work.notify_all();
        tick.wait_until(lock, over ? Steady::now() + 10ms : start + intendedOf(next));
    }
    work.notify_all();
    recorder.finish(clock.wall());
}

void Ledger::Impl::becomeDue(Micros now) {
    if (!stopped && now > intendedOf(next)) {
        recorder.late(now - intendedOf(next));
    }
    while (!stopped && intendedOf(next) <= now && intendedOf(next) < options.duration) {
        recorder.sent(intendedOf(next), now - intendedOf(next));
        due.push_back({next, intendedOf(next)});
        ++next;
        ++outstanding;
    }
}

// Queued writes fail at their timeout, like those of a client that waits for a pooled connection.
void Ledger::Impl::giveUpWaiting(Micros now) {
    while (!due.empty() && now >= due.front().intended + options.timeout) {
        auto one = due.front();
        due.pop_front();
        finish(one, open == 0 && unopened != Outcome::Ok ? unopened : Outcome::Timeout);
    }
}

void Ledger::Impl::finish(const Due& one, Outcome outcome) {
    --outstanding;
    if (outcome == Outcome::Ok) {
        acknowledged.add(one.record);
    }
    recorder.finished(one.intended, outcome, since(Steady::now()) - one.intended);
}

void Ledger::Impl::serve(int number) {
    auto line = store.line(number);
    for (;;) {
        if (!line->isOpen()) {
            if (!waitForTurn()) {
                return;
            }
            opened(line->open(Steady::now() + options.timeout));
            continue;
        }
        auto one = take();
        if (!one) {
            return;
        }
        auto outcome = line->write(one->record, Steady::now() + options.timeout);
        std::lock_guard lock(mutex);
        if (!line->isOpen()) {
            --open;
            wary = true;
        }
        finish(*one, outcome);
    }
}

// While the server is gone one line after the other tries it. All at once, they would all wait for
// the same time-out, and nobody would notice meanwhile that it is back.
bool Ledger::Impl::waitForTurn() {
    std::unique_lock lock(mutex);
    while (!over && wary && Steady::now() < nextAttempt) {
        work.wait_until(lock, nextAttempt);
    }
    nextAttempt = Steady::now() + options.timeout / options.lines;
    return !over;
}

void Ledger::Impl::opened(Outcome outcome) {
    std::lock_guard lock(mutex);
    unopened = outcome;
    wary = outcome != Outcome::Ok;
    open += wary ? 0 : 1;
    work.notify_all();
}

std::optional<Ledger::Impl::Due> Ledger::Impl::take() {
    std::unique_lock lock(mutex);
    work.wait(lock, [this] { return over || !due.empty(); });
    if (due.empty()) {
        return std::nullopt;
    }
    auto one = due.front();
    due.pop_front();
    return one;
}

void Ledger::Impl::readRegularly() {
    Steady::duration pause = options.readEvery;
    for (;;) {
        {
            std::unique_lock lock(mutex);
            if (work.wait_for(lock, pause, [this] { return over; })) {
                return;
            }
        }
        auto began = Steady::now();
        readBack(kReading);
        pause = std::clamp<Steady::duration>(
            (Steady::now() - began) * kRest, options.readEvery,
            std::max<Steady::duration>(kLongestRest, options.readEvery));
    }
}

void Ledger::Impl::readBack(std::chrono::seconds within) {
    probe::ReadBack found{.at = clock.wall(), .problem = ""};
    Records known;
    {
        std::lock_guard lock(mutex);
        known = acknowledged;
    }
    Found present;
    auto read = store.readBack(present, Steady::now() + within);
    if (read) {
        found.acknowledged = known.count();
        found.lost = known.missingIn(present.records);
        found.doubled = present.doubled;
    } else {
        found.problem = read.error().message;
    }
    say(writeReadBack(found, view));
}

// What cannot be removed now expires, or the next ledger removes it.
void Ledger::Impl::remove() {
    auto until = Steady::now() + kRemoving;
    while (!store.remove(std::min(until, Steady::now() + kOneRemoval)) &&
           Steady::now() + kAgain < until) {
        std::this_thread::sleep_for(kAgain);
    }
}

Ledger::Ledger(LedgerOptions options, Store& store, std::string view,
               std::function<void(const std::string&)> write, const base::Clock& clock)
    : impl_(std::make_unique<Impl>(options, store, std::move(view), std::move(write), clock)) {}
Ledger::~Ledger() = default;

base::Status Ledger::run() {
    auto& all = *impl_;
    if (auto ready = all.begin(); !ready) {
        // An attempt that timed out may have succeeded at the server.
        static_cast<void>(all.store.remove(Steady::now() + kOneRemoval));
        return ready;
    }
    all.start = Steady::now();
    all.say(probe::writeHeader({.startedAt = all.clock.wall(),
                                .target = all.store.target(),
                                .requestsPerSecond = all.options.writesPerSecond,
                                .timeout = all.options.timeout},
                               all.view));
    {
        std::vector<std::jthread> threads;
        for (int number = 0; number < all.options.lines; ++number) {
            threads.emplace_back([&all, number] { all.serve(number); });
        }
        threads.emplace_back([&all] { all.readRegularly(); });
        all.pace();
    }
    all.readBack(kLastReading);
    all.remove();
    return {};
}

void Ledger::stop() {
    std::lock_guard lock(impl_->mutex);
    impl_->stopped = true;
    impl_->tick.notify_all();
}

}  // namespace chaos::ledger
