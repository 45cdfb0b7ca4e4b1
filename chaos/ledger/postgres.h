// Stores the test records of the ledger (ledger.h) as rows of a PostgreSQL table. Thread-safe.
//
// The table's name contains its expiry time, so a later run can drop it if this process is killed.
// After a write times out, its backend may keep waiting for a standby that is down. To keep such
// backends from piling up, each connection (Line) terminates its old backend when it reconnects.
#pragma once

#include <memory>
#include <string>

#include "chaos/ledger/store.h"

namespace chaos::ledger {

class Postgres final : public Store {
  public:
    // Creates a store for a libpq URI. The records expire at `until`. A non-empty `database`
    // overrides the URI's. An error never quotes the URI, which contains a password.
    static base::Result<std::unique_ptr<Postgres>> at(const std::string& uri, base::WallTime until,
                                                      const std::string& database = "");
    ~Postgres() override;

    std::string target() const override;
    base::Status prepare(base::SteadyTime deadline) override;
    std::unique_ptr<Line> line(int number) override;
    base::Status readBack(Found& present, base::SteadyTime deadline) override;
    base::Status remove(base::SteadyTime deadline) override;

    std::string table() const;

  private:
    struct Impl;
    explicit Postgres(std::unique_ptr<Impl> impl);
    std::unique_ptr<Impl> impl_;
};

}  // namespace chaos::ledger
