// The databases that have the orders: `shard_N` for each customer, or only the shop's own database.
//
//   shop::Shards shards(database, "postgresql://.../shard_{shard}", 6);
//   shards.at(shards.of("7f3a-0c1e")).run("SELECT ... FROM orders WHERE key = $1", {"7f3a-0c1e"});
//
// An order's key begins with its customer, so the key alone says where the order is. Thread safety:
// any thread.
#pragma once

#include <deque>
#include <string>

#include "shop/database.h"

namespace shop {

class Shards {
  public:
    // `count` 0: there are none, and `database` has everything.
    explicit Shards(Database& database, const std::string& url = "", int count = 0);

    bool exist() const { return !shards_.empty(); }
    int count() const { return exist() ? static_cast<int>(shards_.size()) : 1; }
    int of(const std::string& orderKey) const;
    Database& at(int shard);
    // SQL for the rows of one shard, by their column `key`. Until the split all names lead to the
    // same database, so a query that goes to every shard needs it.
    std::string condition(int shard) const;

  private:
    Database& database_;
    std::deque<Database> shards_;
};

// `shop migrate`: gives each order a customer, and frees the orders from the products, which stay in
// the shop's own database. Pods of the release before go on working.
Rows prepareForShards(Database& database);

}  // namespace shop
