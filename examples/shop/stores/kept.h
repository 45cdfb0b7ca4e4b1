// A connection pool that replaces broken connections, for example after a failover.
//
//   shop::ConnectionPool<Connection> connections;
//   std::optional<Answer> answer = connections.use(
//       [&] { return open(url); },                        // a new connection, or null
//       [&](Connection& one) { return ask(one, text); }); // nullopt if the connection is broken
//
// A request that fails on a pooled connection is retried once on a new one, so it must be
// idempotent. If that fails too, the pool opens no connection for a second, so that requests fail
// fast instead of piling up. Thread-safe.
#pragma once

#include <chrono>
#include <memory>
#include <mutex>
#include <utility>
#include <vector>

namespace shop {

template <class Connection>
class ConnectionPool {
  public:
    template <class Open, class Ask>
    auto use(Open open, Ask ask) -> decltype(ask(std::declval<Connection&>())) {
        if (auto kept = take()) {
            if (auto answer = ask(*kept)) {
                give(std::move(kept));
                return answer;
            }
        }
        if (isResting()) {
            return {};
        }
        if (std::unique_ptr<Connection> fresh = open()) {
            if (auto answer = ask(*fresh)) {
                give(std::move(fresh));
                return answer;
            }
        }
        rest();
        return {};
    }

  private:
    using Clock = std::chrono::steady_clock;

    std::unique_ptr<Connection> take() {
        const std::lock_guard lock(mutex_);
        if (idle_.empty()) {
            return nullptr;
        }
        auto one = std::move(idle_.back());
        idle_.pop_back();
        return one;
    }

    void give(std::unique_ptr<Connection> one) {
        const std::lock_guard lock(mutex_);
        idle_.push_back(std::move(one));
    }

    bool isResting() {
        const std::lock_guard lock(mutex_);
        return Clock::now() < restUntil_;
    }

    void rest() {
        const std::lock_guard lock(mutex_);
        restUntil_ = Clock::now() + std::chrono::seconds(1);
        idle_.clear();  // the idle connections lead to the same failed server
    }

    std::mutex mutex_;
    std::vector<std::unique_ptr<Connection>> idle_;
    Clock::time_point restUntil_;
};

}  // namespace shop
