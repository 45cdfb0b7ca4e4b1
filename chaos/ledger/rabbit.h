// A ledger's records as messages through RabbitMQ: a quorum queue of its own, published to with
// confirms and consumed with acknowledgements.
//
//   auto store = ledger::Rabbit::at(std::getenv("QUEUE_URL"));   // amqp://USER:PASSWORD@HOST
//
// A message that was confirmed and never arrives is lost. Whether all have arrived is known by a
// last one, sent after them: a queue keeps its order. Only messages that a consumer held when its
// connection was lost come later; until the server must have noticed that, nothing is said.
//
// The queue goes by itself ten minutes after its ledger, should that have been killed.
// Thread safety: any thread.
#pragma once

#include <memory>
#include <string>

#include "chaos/ledger/burst.h"
#include "chaos/ledger/store.h"

namespace chaos::ledger {

class Rabbit final : public Store {
  public:
    // `leader`: the address of the broker that is to lead the queue; empty: any.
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
    std::string queue = {};  // its name in RabbitMQ
    std::string body = {};
    std::string contentType = {};  // empty: none
};

// One of the application's own queues. It is never created, consumed or deleted here.
base::Result<std::unique_ptr<BurstQueue>> rabbitQueue(const std::string& uri, BurstTarget target);

}  // namespace chaos::ledger
