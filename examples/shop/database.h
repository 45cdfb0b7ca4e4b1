// The shop's database: its tables, made at first use, and what it has to sell.
//
//   shop::Database database(url);
//   const shop::Rows rows = database.run("SELECT sold FROM products WHERE id = $1", {"3"});
//
// Whoever finds no tables makes them; several pods may do so at the same moment. Thread safety: any
// thread.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "shop/stores/postgres.h"

namespace shop {

// [{"id":1,"name":"Lamp","cents":2900}, ...]: what a new database begins with, and all there is
// without one.
std::string_view firstProducts();

// SQL for the tables that the databases of earlier shops lack. It needs the table `products`.
std::string_view catalogueTables();

class Database {
  public:
    explicit Database(std::string url) : postgres_(std::move(url)) {}

    Rows run(const std::string& statement, const std::vector<std::string>& values = {});

  private:
    Postgres postgres_;
};

}  // namespace shop
