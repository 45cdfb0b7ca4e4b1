// A RabbitMQ of the test's own: in a temporary folder, on loopback, and gone with it.
//
//   RabbitServer server;
//   if (!server.installed()) { GTEST_SKIP() << "no RabbitMQ"; }
//   server.uri();                    // "amqp://guest:guest@127.0.0.1:40123/"; it takes a while
//   server.crash(); server.start();
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "e2e/support/process.h"

namespace chaos::fake {

class RabbitServer {
  public:
    explicit RabbitServer(const std::vector<std::string>& variables = {});  // "NAME=value"
    ~RabbitServer();
    RabbitServer(const RabbitServer&) = delete;
    RabbitServer& operator=(const RabbitServer&) = delete;

    static bool installed();
    std::string uri() const;
    uint16_t port() const { return port_; }
    // Returns at once.
    void start();
    // At once, as if it had lost its power.
    void crash();

  private:
    std::string folder_;
    uint16_t port_ = 0;
    std::vector<std::string> environment_;
    std::unique_ptr<e2e::Background> names_;  // Erlang's own service, which would outlive the test
    std::unique_ptr<e2e::Background> server_;
};

}  // namespace chaos::fake
