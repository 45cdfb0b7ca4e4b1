// An application with a database, and a program that writes to it and remembers what was
// acknowledged.
//
//   apply(withDatabase());
//   startWriter();
//   ... lose a member ...
//   EXPECT_EQ(missing(stored(), acknowledged().numbers), 0U);
#pragma once

#include <cstdint>
#include <set>
#include <string>

#include "e2e/support/visitors.h"

namespace e2e {

class DatabaseTest : public VisitedTest {
  protected:
    struct Acknowledged {
        std::set<int> numbers;
        int64_t longestGapMs = 0;
    };

    static std::string shop(const std::string& more);
    // `more` is YAML flow content beside the storage.
    static std::string withDatabase(const std::string& more = "");

    // Writes a number every tenth of a second, each by a connection of its own, and logs those that
    // the database has acknowledged with the time.
    void startWriter(const std::string& secret = "shop-database") const;
    // Of the numbers above `after`.
    Acknowledged acknowledged(int after = 0) const;
    std::set<int> stored() const;
    static size_t missing(const std::set<int>& from, const std::set<int>& of);

    std::string primary() const;
    std::string ask(const std::string& pod, const std::string& sql) const;
};

}  // namespace e2e
