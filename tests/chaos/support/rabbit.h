// A temporary RabbitMQ server on loopback, removed by the destructor. Skip the test unless
// installed() is true.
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
    // Starts the server without waiting. It takes a while to accept connections.
    void start();
    // Stops the server abruptly, like a power failure.
    void crash();

  private:
    std::string folder_;
    uint16_t port_ = 0;
    std::vector<std::string> environment_;
    std::unique_ptr<e2e::Background> names_;  // Erlang's epmd, which must not outlive the test.
    std::unique_ptr<e2e::Background> server_;
};

}  // namespace chaos::fake
