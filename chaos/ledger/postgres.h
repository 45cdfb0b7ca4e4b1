// Stores a ledger's records in a dedicated PostgreSQL table, one row for each. Thread-safe.
//
// The table's name contains its expiry time, so a later ledger can drop it if this one is killed.
// An unanswered write leaves a session that may wait for as long as its standby is down. Each
// connection therefore ends its previous session when it reconnects, and never has more than two.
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
