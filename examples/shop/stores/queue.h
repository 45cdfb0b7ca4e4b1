// A connection to one RabbitMQ queue, which must already exist. Not thread-safe.
//
//   auto queue = shop::Queue::toPublish("amqp://shop:secret@shop-queue/", "orders");
//   if (queue && !queue->publish("order-1", stop)) {
//       queue = nullptr;             // not confirmed: reconnect and publish again
//   }
//
//   auto queue = shop::Queue::toConsume(url, "orders");    // null if the connection fails
//   if (auto message = queue->next(500ms)) {
//       handle(message->text);
//       queue->finish(*message);     // acknowledges the message, which prevents redelivery
//   }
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
    std::string request = {};  // the message's correlation ID
};

class Queue {
  public:
    static std::unique_ptr<Queue> toPublish(const std::string& url, const std::string& name);
    // Connects as a consumer that gets the next message only after finishing or refusing the
    // current one.
    static std::unique_ptr<Queue> toConsume(const std::string& url, const std::string& name);
    // Returns whether `url` is a RabbitMQ URL, without connecting.
    static bool understands(const std::string& url);
    Queue(const Queue&) = delete;
    Queue& operator=(const Queue&) = delete;
    ~Queue();

    // Returns true once the broker has confirmed the message. After false, the message may or may
    // not be queued, and this object is unusable.
    bool publish(const std::string& text, const std::stop_token& stop,
                 const std::string& request = "");
    // Returns the next message, or nullopt on a timeout or a lost connection.
    std::optional<Message> next(std::chrono::milliseconds patience);
    void finish(const Message& message);
    // Rejects the message, which moves it to the dead-letter queue.
    void refuse(const Message& message);
    // Pauses while keeping the connection alive. During a plain sleep the broker would consider it
    // dead.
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
