// A ledger's records in PostgreSQL: one table of its own, one row for each.
//
//   auto store = ledger::Postgres::at(std::getenv("DATABASE_URL"), until);   // a libpq URI
//   if (!store) { ... }   // says what is wrong with it, never what it says: there is a password in it
//
// The table's name tells until when it is needed: whoever comes later removes it, should its own
// ledger have been killed. An answer that does not come leaves a session behind that may wait for
// its standby for as long as that is away; each line ends its former session when it connects
// anew, so that a ledger never has more than two sessions for each of them.
// Thread safety: any thread.
#pragma once

#include <memory>
#include <string>

#include "chaos/ledger/store.h"

namespace chaos::ledger {

class Postgres final : public Store {
  public:
    // `until`: nobody needs the records after that.
    // `database`: in place of the URI's, unless it is empty.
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
