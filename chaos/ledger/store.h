// The interface to the database or queue in which the ledger (ledger.h) stores test records to
// detect lost writes. Every call returns at its deadline or just after. A Store is thread-safe, but
// each of its connections (a Line) belongs to one thread.
#pragma once

#include <memory>
#include <string>

#include "base/clock.h"
#include "base/result.h"
#include "chaos/ledger/records.h"
#include "chaos/probe/samples.h"

namespace chaos::ledger {

using probe::Outcome;

// One connection for writes, which stays open for as long as the server allows.
class Line {
  public:
    virtual ~Line() = default;
    virtual Outcome open(base::SteadyTime deadline) = 0;
    virtual bool isOpen() const = 0;
    // Writes a record, and returns Ok if the server acknowledged it. After any other outcome, the
    // record may or may not be stored. A timeout closes the connection.
    virtual Outcome write(int64_t record, base::SteadyTime deadline) = 0;
};

// The test records that were read back from the database, or received from the queue.
struct Found {
    Records records;
    int64_t doubled = 0;  // the number of duplicate deliveries
};

class Store {
  public:
    virtual ~Store() = default;
    // Returns the URL for display, without credentials:
    // "postgresql://shop-pg-rw.shop.svc:5432/shop".
    virtual std::string target() const = 0;
    // Creates the table or queue for the test records, and removes leftovers of earlier runs.
    virtual base::Status prepare(base::SteadyTime deadline) = 0;
    // Returns the connection `number`, counted from 0. Only one of each number may exist at a time.
    virtual std::unique_ptr<Line> line(int number) = 0;
    virtual base::Status readBack(Found& present, base::SteadyTime deadline) = 0;
    // Removes the records, together with their table or queue.
    virtual base::Status remove(base::SteadyTime deadline) = 0;
};

}  // namespace chaos::ledger
