#include "shop/orders.h"

namespace shop {

// No foreign key, join or transaction reaches from an order in its shard to its product.
Orders::Outcome Orders::place(const Order& order, const std::function<void(int64_t cents)>& onNew) {
    const auto product = std::to_string(order.product);
    const Rows known = database_.run("SELECT cents FROM products WHERE id = $1", {product});
    if (!known.done() || known.values.empty()) {
        return known.done() ? Outcome::NoSuchProduct : Outcome::Lost;
    }
    const Rows rows = shardOf(order.key).run(
        "WITH placed AS (INSERT INTO orders (key, product, quantity, name) "
        "VALUES ($1, $2, $3, $4) ON CONFLICT DO NOTHING RETURNING key) "
        "INSERT INTO outbox (key, request) SELECT key, $5 FROM placed RETURNING key",
        {order.key, product, std::to_string(order.quantity), order.name, order.request});
    if (onNew && !rows.values.empty()) {
        onNew(std::stoll(known.values[0][0]) * order.quantity);
    }
    if (rows.state == "22021") {
        return Outcome::BadText;
    }
    return rows.done() ? Outcome::Done : Outcome::Lost;
}

// The sale is counted first, once for each key, so an attempt that stops halfway can be repeated.
Orders::Outcome Orders::handle(const std::string& key) {
    const Rows order = shardOf(key).run(
        "SELECT product, quantity, handled_at IS NULL FROM orders WHERE key = $1", {key});
    if (!order.done() || order.values.empty()) {
        return order.done() ? Outcome::NoSuchOrder : Outcome::Lost;
    }
    const auto& line = order.values[0];
    if (line[2] != "t") {
        return Outcome::Done;
    }
    const Rows counted = database_.run(
        "WITH sale AS (INSERT INTO sales VALUES ($1) ON CONFLICT DO NOTHING RETURNING key) "
        "UPDATE products SET sold = sold + $3 FROM sale WHERE id = $2",
        {key, line[0], line[1]});
    if (!counted.done()) {
        return Outcome::Lost;
    }
    const Rows marked = shardOf(key).run(
        "UPDATE orders SET handled_at = now(), handled_by = $2 "
        "WHERE key = $1 AND handled_at IS NULL",
        {key, handler_});
    return marked.done() ? Outcome::Done : Outcome::Lost;
}

Orders::State Orders::state(const std::string& key) {
    const Rows order = shardOf(key).run("SELECT product FROM orders WHERE key = $1", {key});
    if (!order.done() || order.values.empty()) {
        return {.outcome = order.done() ? Outcome::NoSuchOrder : Outcome::Lost};
    }
    const Rows product = database_.run("SELECT name FROM products WHERE id = $1", order.values[0]);
    if (!product.done() || product.values.empty()) {
        return {.outcome = Outcome::Lost};
    }
    const Rows rows = shardOf(key).run(
        "SELECT json_build_object('key', o.key, 'product', $2::text, 'quantity', o.quantity, "
        "'name', o.name, 'state', CASE WHEN o.handled_at IS NOT NULL THEN 'handled' "
        "WHEN EXISTS (SELECT FROM outbox WHERE outbox.key = o.key) THEN 'written' "
        "ELSE 'queued' END, 'handledBy', o.handled_by, 'milliseconds', "
        "round(extract(epoch FROM o.handled_at - o.placed_at) * 1000), "
        "'shard', nullif($3, '')::int) FROM orders o WHERE o.key = $1",
        {key, product.values[0][0], shards_.exist() ? std::to_string(shards_.of(key)) : ""});
    if (!rows.done() || rows.values.empty()) {
        return {.outcome = Outcome::Lost};
    }
    return {.json = rows.values[0][0]};
}

std::vector<Pending> Orders::take() {
    std::vector<Pending> taken;
    for (int shard = 0; shard < shards_.count(); ++shard) {
        const Rows rows = shards_.at(shard).run(
            "UPDATE outbox SET free_at = now() + interval '20 seconds' WHERE key IN (SELECT key "
            "FROM outbox WHERE free_at <= now() AND " +
            shards_.condition(shard) +
            " ORDER BY free_at LIMIT 20 FOR UPDATE SKIP LOCKED) RETURNING key, request");
        for (const auto& line : rows.values) {
            taken.push_back({.key = line[0], .request = line[1]});
        }
    }
    return taken;
}

void Orders::passedOn(const std::string& key) {
    shardOf(key).run("DELETE FROM outbox WHERE key = $1", {key});
}

}  // namespace shop
