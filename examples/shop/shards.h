// Maps each order to its database: the customer's `shard_N`, or the main database if unsharded.
//
//   shop::Shards shards(database, "postgresql://.../shard_{shard}", 6);
//   shards.at(shards.of("7f3a-0c1e")).run("SELECT ... FROM orders WHERE key = $1", {"7f3a-0c1e"});
//
// An order's key begins with its customer ID, so the key alone determines the shard. Thread-safe.
#pragma once

#include <deque>
#include <string>

#include "shop/database.h"

namespace shop {

class Shards {
  public:
    // If `count` is 0, there are no shards and `database` holds all orders.
    explicit Shards(Database& database, const std::string& url = "", int count = 0);

    bool exist() const { return !shards_.empty(); }
    int count() const { return exist() ? static_cast<int>(shards_.size()) : 1; }
    int of(const std::string& orderKey) const;
    Database& at(int shard);
    // Returns an SQL condition on the column `key` that selects one shard's rows. Until the data is
    // split, all shard names lead to the same database, so a query sent to every shard needs this
    // filter.
    std::string condition(int shard) const;

  private:
    Database& database_;
    std::deque<Database> shards_;
};

// Implements `shop migrate`. Gives each order a customer and drops the foreign key to the products,
// which stay in the main database. Pods of the previous release keep working.
Rows prepareForShards(Database& database);

}  // namespace shop
