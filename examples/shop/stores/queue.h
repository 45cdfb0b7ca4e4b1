// One queue of RabbitMQ, over one connection. The queue has to be there: it is never made here.
//
//   auto queue = shop::Queue::toPublish("amqp://shop:secret@shop-queue/", "orders");  // null: lost
//   if (!queue->publish("order-1", stop)) {
//       queue = nullptr;             // no confirm: open it anew and publish again
//   }
//
//   auto queue = shop::Queue::toConsume(url, "orders");
//   if (auto message = queue->next(500ms)) {
//       handle(message->text);
//       queue->finish(*message);     // without it the message comes again, here or elsewhere
//   }
//
// Thread safety: none, one thread at a time.
#pragma once

#include <chrono>
#include <cstdint>
#include <memory>
#include <optional>
#include <stop_token>
#include <string>

struct amqp_connection_state_t_;

namespace shop {

struct Message {
    uint64_t tag = 0;
    std::string text;
    std::string request = {};  // its correlation ID
};

class Queue {
  public:
    static std::unique_ptr<Queue> toPublish(const std::string& url, const std::string& name);
    // Gives out one message at a time: the next one when that is finished or refused.
    static std::unique_ptr<Queue> toConsume(const std::string& url, const std::string& name);
    // Whether it is an address of RabbitMQ; asks nobody.
    static bool understands(const std::string& url);
    Queue(const Queue&) = delete;
    Queue& operator=(const Queue&) = delete;
    ~Queue();

    // True: the queue has it for good. False: perhaps, and this queue can be used no more.
    bool publish(const std::string& text, const std::stop_token& stop,
                 const std::string& request = "");
    // Nothing: none came in that time, or the connection is lost.
    std::optional<Message> next(std::chrono::milliseconds patience);
    void finish(const Message& message);
    // To the dead letters.
    void refuse(const Message& message);
    // For pauses with a message in hand: the broker would take the connection for dead otherwise.
    void wait(std::chrono::milliseconds time);
    bool lost() const { return lost_; }

  private:
    explicit Queue(std::string name);
    bool connect(const std::string& url);
    bool accepted();
    bool isConfirmed(const std::stop_token& stop);

    amqp_connection_state_t_* const connection_;
    const std::string name_;
    bool lost_ = false;
};

}  // namespace shop
