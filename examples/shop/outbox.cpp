#include "shop/outbox.h"

#include <utility>

namespace shop {
namespace {

// How soon orders are found that another pod wrote and did not pass on.
constexpr std::chrono::seconds kLookAgain{2};

}  // namespace

Outbox::Outbox(Orders& orders, Options options)
    : orders_(orders),
      options_(std::move(options)),
      thread_([this](const std::stop_token& stop) { run(stop); }) {}

void Outbox::wake() {
    {
        const std::lock_guard lock(mutex_);
        wake_ = true;
    }
    woken_.notify_one();
}

void Outbox::run(const std::stop_token& stop) {
    while (!stop.stop_requested()) {
        pass(stop);
        std::unique_lock lock(mutex_);
        woken_.wait_for(lock, stop, kLookAgain, [this] { return wake_; });
        wake_ = false;
    }
}

void Outbox::pass(const std::stop_token& stop) {
    if (queue_) {
        queue_->wait(std::chrono::milliseconds(1));  // or the broker would take it for dead
    }
    // What was taken is passed on also when the pod is to end: others would get it 20 s later.
    while (!taken_.empty() || !stop.stop_requested()) {
        if (taken_.empty()) {
            taken_ = orders_.take();
        }
        if (taken_.empty() || !passOne(taken_.back(), stop)) {
            return;
        }
        orders_.passedOn(taken_.back().key);
        taken_.pop_back();
    }
}

bool Outbox::passOne(const Pending& order, const std::stop_token& stop) {
    if (options_.queue.empty()) {
        sleep(stop, options_.handling);
        return orders_.handle(order.key) != Orders::Outcome::Lost;
    }
    if (!queue_ || queue_->lost()) {
        queue_ = Queue::toPublish(options_.queue, kOrderQueue);
    }
    if (!queue_ || !queue_->publish(order.key, stop, order.request)) {
        queue_ = nullptr;
        return false;
    }
    return true;
}

void Outbox::sleep(const std::stop_token& stop, std::chrono::milliseconds time) {
    std::unique_lock lock(mutex_);
    woken_.wait_for(lock, stop, time, [] { return false; });
}

}  // namespace shop
