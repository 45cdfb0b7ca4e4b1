// Orders: written once, handled once, however often somebody asks for it.
//
//   shop::Orders orders(database, "shop-web-abc12");
//   orders.place({.key = "6f1c...", .product = 3, .quantity = 1, .name = "for the office"});
//   orders.handle("6f1c...");        // by a worker, or here; a second time changes nothing
//   orders.state("6f1c...");         // JSON: what became of it
//
// Each order is written together with a line in the table `outbox`, which goes when the order has
// been passed on (see Outbox). Thread safety: any thread.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "shop/database.h"
#include "shop/shards.h"

namespace shop {

struct Order {
    std::string key;  // made by who orders: the same key is the same order
    int product = 0;
    int quantity = 1;
    std::string name;
    std::string request = {};  // the ID of the HTTP request that placed it
};

// An order that waits to be passed on.
struct Pending {
    std::string key;
    std::string request = {};
    bool operator==(const Pending&) const = default;
};

class Orders {
  public:
    enum class Outcome { Done, NoSuchProduct, BadText, NoSuchOrder, Lost };

    // `database` has the products. The orders are in the shards, if there are any.
    Orders(Database& database, std::string handler, const std::string& shardUrl = "",
           int shards = 0)
        : database_(database), shards_(database, shardUrl, shards), handler_(std::move(handler)) {}

    // `onNew` gets the order's value, unless an order with its key was placed before.
    Outcome place(const Order& order, const std::function<void(int64_t cents)>& onNew = nullptr);
    Outcome handle(const std::string& key);

    struct State {
        Outcome outcome = Outcome::Done;
        std::string json = {};
    };
    State state(const std::string& key);

    // Orders that wait to be passed on. They are left to the caller for 20 s; then others
    // get them too, as the caller may have died.
    std::vector<Pending> take();
    void passedOn(const std::string& key);

  private:
    Database& shardOf(const std::string& key) { return shards_.at(shards_.of(key)); }

    Database& database_;
    Shards shards_;
    const std::string handler_;
};

}  // namespace shop
