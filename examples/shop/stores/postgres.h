// A PostgreSQL client that runs each statement in its own transaction. Thread-safe.
//
//   shop::Postgres database("postgres://shop:secret@shop-pg-rw/shop");
//   const shop::Rows rows = database.run("SELECT name FROM products WHERE id = $1", {"3"});
//
// Values are sent as parameters, never as SQL text. Statements must be idempotent: they are retried
// when a connection breaks (see ConnectionPool), and one that times out may still have been committed. No
// server-side timeout is set, because a commit that is cancelled while waiting for a standby is
// reported as successful without being replicated.
#pragma once

#include <string>
#include <vector>

#include "shop/stores/kept.h"

struct pg_conn;

namespace shop {

struct Rows {
    std::string state = "lost";  // the SQLSTATE, "" on success, or "lost" without a response
    std::vector<std::vector<std::string>> values = {};
    int changed = 0;

    bool done() const { return state.empty(); }
    bool lost() const { return state == "lost"; }
};

class Postgres {
  public:
    explicit Postgres(std::string url) : url_(std::move(url)) {}

    // Runs a statement. Statements separated by semicolons form one transaction and take no
    // `values`.
    Rows run(const std::string& statement, const std::vector<std::string>& values = {});

    // Returns whether `url` is a PostgreSQL URL, without connecting.
    static bool understands(const std::string& url);

  private:
    struct Connection {
        pg_conn* handle = nullptr;
        explicit Connection(pg_conn* opened) : handle(opened) {}
        Connection(const Connection&) = delete;
        Connection& operator=(const Connection&) = delete;
        ~Connection();
    };

    const std::string url_;
    ConnectionPool<Connection> connections_;
};

}  // namespace shop
