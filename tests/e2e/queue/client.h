// One connection to the application's queue, as a program has it: it fails, and is opened anew.
//
//   Client client(std::getenv("QUEUE_URL"));
//   client.publish("orders", "1");                       // true: a majority of the brokers has it
//   auto message = client.next("orders", 500ms);         // a consumer that confirms by itself
//   if (message) { work(message->body); client.confirm(*message); }
//
// Thread safety: one thread a client. Blocking: for the bounds below.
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

    // False: nobody knows whether it is there. Publish it again, under the same id.
    bool publish(const std::string& queue, const std::string& body);

    // Empty: there was none in time, or the connection has ended and the next call opens another.
    std::optional<Message> next(const std::string& queue, std::chrono::milliseconds wait);
    bool confirm(const Message& message);
    // Back into its queue, by basic.reject.
    bool reject(const Message& message);

    // Without a queue type, as most libraries do. `locator`: as Spring AMQP's anonymous queues do.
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
