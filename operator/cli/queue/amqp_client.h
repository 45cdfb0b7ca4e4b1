// The few AMQP operations that the queue verbs need, over librabbitmq.
//
//   auto client = cli::AmqpClient::open(port, "app", password);
//   auto message = (*client)->get("orders.dead");
//   if ((*client)->publish("orders", **message)) { (*client)->acknowledge(**message); }
//
// Messages that were not acknowledged return to their queue when the client goes. Thread safety: one
// thread at a time. Blocking: each call for at most 30 s.
#pragma once

#include <cstdint>
#include <memory>
#include <string>

#include "base/json.h"
#include "base/result.h"

struct amqp_connection_state_t_;
struct amqp_message_t_;

namespace cli {

class AmqpMessage {
  public:
    AmqpMessage();
    ~AmqpMessage();
    AmqpMessage(const AmqpMessage&) = delete;
    AmqpMessage& operator=(const AmqpMessage&) = delete;

    std::string body() const;
    // Named as in RabbitMQ's management API: "content_type", "headers" and so on.
    base::Json properties() const;

  private:
    friend class AmqpClient;
    std::unique_ptr<amqp_message_t_> message_;
    uint64_t tag_ = 0;
};

struct QueueDepth {
    int64_t ready = 0;
    int64_t consumers = 0;
};

class AmqpClient {
  public:
    // On 127.0.0.1, in the default virtual host.
    static base::Result<std::unique_ptr<AmqpClient>> open(int port, const std::string& user,
                                                          const std::string& password);
    ~AmqpClient();
    AmqpClient(const AmqpClient&) = delete;
    AmqpClient& operator=(const AmqpClient&) = delete;

    // "4.3.6"
    std::string brokerVersion() const;
    base::Result<QueueDepth> depth(const std::string& queue);
    // Null: the queue is empty.
    base::Result<std::unique_ptr<AmqpMessage>> get(const std::string& queue);
    // Succeeds only when the broker has confirmed that the queue holds the message.
    base::Status publish(const std::string& queue, const AmqpMessage& message);
    base::Status acknowledge(const AmqpMessage& message);
    // Returns how many messages it deleted.
    base::Result<int64_t> purge(const std::string& queue);

  private:
    explicit AmqpClient(std::string user);
    base::Status lastReply();
    base::Status awaitConfirm();

    amqp_connection_state_t_* state_;
    std::string user_;
    bool healthy_ = false;
    bool holdsMessages_ = false;
};

}  // namespace cli
