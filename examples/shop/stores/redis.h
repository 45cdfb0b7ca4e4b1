// A Redis client that pipelines commands over pooled connections. Thread-safe.
//
//   auto redis = shop::Redis::at("redis://:secret@shop-redis-rw:6379/0");    // null for a bad URL
//   const auto replies = redis->run({{"GET", "greeting"}, {"TTL", "greeting"}});
//   if (!replies) {
//       return;                               // no response, or a command was rejected
//   }
//   const std::optional<std::string>& greeting = (*replies)[0].text;     // nullopt if no such key
//
// Commands may run twice when a connection breaks (see ConnectionPool). The process must ignore SIGPIPE,
// because hiredis writes to connections that the server has closed.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "shop/stores/kept.h"

struct redisContext;

namespace shop {

struct Reply {
    std::optional<std::string> text;
    int64_t number = 0;
    std::vector<std::string> items;
};

class Redis {
  public:
    using Command = std::vector<std::string>;

    static std::unique_ptr<Redis> at(const std::string& url);

    std::optional<std::vector<Reply>> run(const std::vector<Command>& commands);

  private:
    struct Address {
        std::string host;
        int port = 6379;
        std::string user;
        std::string password;
        std::string database;
    };
    struct Connection {
        redisContext* handle = nullptr;
        explicit Connection(redisContext* opened) : handle(opened) {}
        Connection(const Connection&) = delete;
        Connection& operator=(const Connection&) = delete;
        ~Connection();
    };

    explicit Redis(Address address) : address_(std::move(address)) {}
    std::unique_ptr<Connection> open() const;

    const Address address_;
    ConnectionPool<Connection> connections_;
};

}  // namespace shop
