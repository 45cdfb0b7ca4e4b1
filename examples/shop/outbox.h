// Forwards stored orders to the queue, or processes them directly if there is no queue.
//
//   shop::Outbox outbox(orders, {.queue = "amqp://..."});
//   orders.place(order);
//   outbox.wake();                   // optional: forwards the order sooner
//
// An order leaves the outbox table only after the queue has confirmed it. If a pod dies between the
// two steps, another pod forwards the order again, which is safe because processing is idempotent.
// Each Outbox runs one background thread. Thread-safe.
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

// The name of the queue for orders.
inline constexpr const char* kOrderQueue = "orders";

class Outbox {
  public:
    struct Options {
        std::string queue;                      // the queue's URL, or empty for no queue
        std::chrono::milliseconds handling{0};  // simulated extra time to process an order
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
    std::unique_ptr<Queue> queue_;  // used only by `thread_`
    std::vector<Pending> taken_;    // claimed but not yet forwarded; used only by `thread_`
    std::mutex mutex_;
    std::condition_variable_any woken_;
    bool wake_ = false;
    std::jthread thread_;  // declared last because the thread uses the other members
};

}  // namespace shop
