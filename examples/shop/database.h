// The shop's database, which creates its tables and initial products on first use.
//
//   const shop::Rows rows = database.run("SELECT sold FROM products WHERE id = $1", {"3"});
//
// Several pods may safely create the tables at the same time. Thread-safe.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "shop/stores/postgres.h"

namespace shop {

// Returns the initial products as JSON: [{"id":1,"name":"Lamp","cents":2900}, ...]. A shop without
// a database sells only these products.
std::string_view firstProducts();

// Returns SQL that creates the tables missing from databases of earlier shop versions. The table
// `products` must already exist.
std::string_view catalogueTables();

class Database {
  public:
    explicit Database(std::string url) : postgres_(std::move(url)) {}

    Rows run(const std::string& statement, const std::vector<std::string>& values = {});

  private:
    Postgres postgres_;
};

}  // namespace shop
