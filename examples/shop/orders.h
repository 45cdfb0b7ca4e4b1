// Stores and processes orders. Both steps are idempotent, so repeating a call changes nothing.
//
//   orders.place({.key = "6f1c...", .product = 3, .quantity = 1, .name = "for the office"});
//   orders.handle("6f1c...");        // in a worker or in the web pod
//   orders.state("6f1c...");         // the order's state as JSON
//
// Each order is written together with a row in the table `outbox`. The row is deleted when the
// order has been forwarded (see Outbox). Thread-safe.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "shop/database.h"
#include "shop/shards.h"

namespace shop {

struct Order {
    std::string key;  // an idempotency key chosen by the client
    int product = 0;
    int quantity = 1;
    std::string name;
    std::string request = {};  // the ID of the HTTP request that placed it
};

// An order in the outbox that has not been forwarded yet.
struct Pending {
    std::string key;
    std::string request = {};
    bool operator==(const Pending&) const = default;
};

class Orders {
  public:
    enum class Outcome { Done, NoSuchProduct, BadText, NoSuchOrder, Lost };

    // `database` holds the products. It also holds the orders unless there are shards.
    Orders(Database& database, std::string handler, const std::string& shardUrl = "",
           int shards = 0)
        : database_(database), shards_(database, shardUrl, shards), handler_(std::move(handler)) {}

    // Stores the order. Calls `onNew` with the order's value unless its key already exists.
    Outcome place(const Order& order, const std::function<void(int64_t cents)>& onNew = nullptr);
    Outcome handle(const std::string& key);

    struct State {
        Outcome outcome = Outcome::Done;
        std::string json = {};
    };
    State state(const std::string& key);

    // Claims and returns the orders that wait in the outbox. The claim expires after 20 s, so that
    // other pods take over if the caller dies.
    std::vector<Pending> take();
    void passedOn(const std::string& key);

  private:
    Database& shardOf(const std::string& key) { return shards_.at(shards_.of(key)); }

    Database& database_;
    Shards shards_;
    const std::string handler_;
};

}  // namespace shop
