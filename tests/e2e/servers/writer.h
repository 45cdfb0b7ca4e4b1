// A fixture with a database and a writer that records which writes were acknowledged.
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
    // `more` has further fields of `database`, in YAML flow style.
    static std::string withDatabase(const std::string& more = "");

    // Starts a writer that inserts a number every 0.1 s, each on a new connection. It logs the
    // acknowledged numbers with their time.
    void startWriter(const std::string& secret = "shop-database") const;
    // Returns the acknowledged numbers above `after`, and the longest gap between them.
    Acknowledged acknowledged(int after = 0) const;
    std::set<int> stored() const;
    static size_t missing(const std::set<int>& from, const std::set<int>& of);

    std::string primary() const;
    std::string ask(const std::string& pod, const std::string& sql) const;
};

}  // namespace e2e
