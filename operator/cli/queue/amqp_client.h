// The AMQP operations that the queue commands need, using librabbitmq. Unacknowledged messages
// return to their queue when the client is destroyed. Each call blocks for at most 30 s, and only
// one thread at a time may use a client.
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
    // Returns the properties with the names of RabbitMQ's management API, such as "content_type".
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
    // Connects to the default virtual host of the broker at 127.0.0.1:`port`.
    static base::Result<std::unique_ptr<AmqpClient>> open(int port, const std::string& user,
                                                          const std::string& password);
    ~AmqpClient();
    AmqpClient(const AmqpClient&) = delete;
    AmqpClient& operator=(const AmqpClient&) = delete;

    std::string brokerVersion() const;
    base::Result<QueueDepth> depth(const std::string& queue);
    // Fetches one message. Returns null if the queue is empty.
    base::Result<std::unique_ptr<AmqpMessage>> get(const std::string& queue);
    // Publishes a message, and succeeds only when the broker confirms that the queue holds it.
    base::Status publish(const std::string& queue, const AmqpMessage& message);
    base::Status acknowledge(const AmqpMessage& message);
    // Deletes the queue's messages, and returns how many there were.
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
