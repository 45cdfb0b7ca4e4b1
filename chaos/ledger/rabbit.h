// Detects lost messages in RabbitMQ for the ledger (ledger.h), the program that makes test writes.
// The test messages go through a dedicated quorum queue, with publisher confirms and consumer
// acknowledgements. Thread-safe.
//
// A confirmed message that never arrives is lost. A queue keeps its order, so a final marker
// message normally arrives last. But if a consumer's connection broke, RabbitMQ redelivers its
// messages only after noticing that. The ledger waits that long before it counts messages as lost.
//
// If the ledger is killed, the queue expires after ten minutes.
#pragma once

#include <memory>
#include <string>

#include "chaos/ledger/burst.h"
#include "chaos/ledger/store.h"

namespace chaos::ledger {

class Rabbit final : public Store {
  public:
    // Creates a Store that keeps its records in the RabbitMQ at amqp://USER:PASSWORD@HOST. `leader`
    // is the address of the broker that should lead the queue, or empty for any broker.
    static base::Result<std::unique_ptr<Rabbit>> at(const std::string& uri,
                                                    const std::string& leader = "");
    ~Rabbit() override;

    std::string target() const override;
    base::Status prepare(base::SteadyTime deadline) override;
    std::unique_ptr<Line> line(int number) override;
    base::Status readBack(Found& present, base::SteadyTime deadline) override;
    base::Status remove(base::SteadyTime deadline) override;

    std::string queue() const;

  private:
    struct Impl;
    explicit Rabbit(std::unique_ptr<Impl> impl);
    std::unique_ptr<Impl> impl_;
};

struct BurstTarget {
    std::string queue = {};
    std::string body = {};
    std::string contentType = {};  // empty to send no content type
};

// Returns a handle for publishing to one of the application's queues. The handle never creates,
// consumes or deletes the queue.
base::Result<std::unique_ptr<BurstQueue>> rabbitQueue(const std::string& uri, BurstTarget target);

}  // namespace chaos::ledger
