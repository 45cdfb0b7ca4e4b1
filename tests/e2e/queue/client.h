// A client with one connection to the application's queue. After a failure it reconnects, as an
// application would. Calls block until they finish or time out. Use each client from one thread.
#pragma once

#include <chrono>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>

struct amqp_connection_state_t_;

namespace queue_client {

struct Message {
    uint64_t tag = 0;
    std::string body;
};

class Client {
  public:
    explicit Client(std::string url) : url_(std::move(url)) {}

    // Returns true once a majority of the brokers has the message. After false its fate is unknown,
    // so publish it again with the same ID.
    bool publish(const std::string& queue, const std::string& body);

    // Returns the next message, or nothing after a timeout or a lost connection.
    std::optional<Message> next(const std::string& queue, std::chrono::milliseconds wait);
    bool confirm(const Message& message);
    // Returns the message to its queue with basic.reject.
    bool reject(const Message& message);

    // Declares a queue without a type, as most libraries do. `locator` adds the argument
    // x-queue-master-locator, as Spring AMQP does for anonymous queues.
    bool declare(const std::string& queue, bool durable, bool locator);

  private:
    struct Close {
        void operator()(amqp_connection_state_t_* state) const;
    };
    bool open();
    bool fail();

    std::string url_;
    std::unique_ptr<amqp_connection_state_t_, Close> state_;
    bool consumes_ = false;
};

}  // namespace queue_client
