// Sends a ledger's records through a dedicated RabbitMQ quorum queue, with publisher confirms and
// consumer acknowledgements. Thread-safe.
//
// A confirmed message that never arrives is lost. A queue keeps its order, so a final marker
// message shows when all others have arrived. Only messages held by a consumer that lost its
// connection come later, so no result is reported until the server must have noticed that loss.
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
    // Creates a store for amqp://USER:PASSWORD@HOST. `leader` is the address of the broker that
    // should lead the queue, or empty for any broker.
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
    std::string queue = {};  // the queue's name in RabbitMQ
    std::string body = {};
    std::string contentType = {};  // empty to send no content type
};

// Returns a handle for publishing to one of the application's queues. The handle never creates,
// consumes or deletes the queue.
base::Result<std::unique_ptr<BurstQueue>> rabbitQueue(const std::string& uri, BurstTarget target);

}  // namespace chaos::ledger
