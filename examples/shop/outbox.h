// Passes written orders on: to the queue, or, where there is none, handles them here.
//
//   shop::Outbox outbox(orders, {.queue = "amqp://..."});
//   orders.place(order);
//   outbox.wake();                   // not needed, but sooner
//
// An order leaves the database's table only after the queue has confirmed it. Whoever dies between
// the two leaves it to others, and it is passed on twice: handling it twice changes nothing.
// One thread of its own, from the constructor to the destructor. Thread safety: any thread.
#pragma once

#include <chrono>
#include <condition_variable>
#include <memory>
#include <mutex>
#include <stop_token>
#include <string>
#include <thread>

#include "shop/orders.h"
#include "shop/stores/queue.h"

namespace shop {

// The queue that the orders go through.
inline constexpr const char* kOrderQueue = "orders";

class Outbox {
  public:
    struct Options {
        std::string queue;                      // its URL; empty: none
        std::chrono::milliseconds handling{0};  // what handling one takes beside the database
    };

    Outbox(Orders& orders, Options options);

    void wake();

  private:
    void run(const std::stop_token& stop);
    void pass(const std::stop_token& stop);
    bool passOne(const Pending& order, const std::stop_token& stop);
    void sleep(const std::stop_token& stop, std::chrono::milliseconds time);

    Orders& orders_;
    const Options options_;
    std::unique_ptr<Queue> queue_;  // the thread's own, as
    std::vector<Pending> taken_;    // the orders that it has yet to pass on
    std::mutex mutex_;
    std::condition_variable_any woken_;
    bool wake_ = false;
    std::jthread thread_;  // the last: it uses all the others
};

}  // namespace shop
