// A temporary PostgreSQL server on loopback, removed by the destructor. If the test runs as root,
// the server runs as the user `nobody`. Skip the test unless installed() is true.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "e2e/support/process.h"

namespace chaos::fake {

class PostgresServer {
  public:
    PostgresServer();
    ~PostgresServer();
    PostgresServer(const PostgresServer&) = delete;
    PostgresServer& operator=(const PostgresServer&) = delete;

    bool installed() const { return !programs_.empty(); }
    std::string uri() const;
    std::string ask(const std::string& sql) const;
    // Starts the server and waits until it accepts connections.
    void start();
    // Stops the server abruptly, like a power failure.
    void crash();

  private:
    std::vector<std::string> as(std::vector<std::string> argv) const;

    std::string programs_;  // The folder of PostgreSQL's programs; empty if not installed.
    std::string folder_;
    uint16_t port_ = 0;
    std::unique_ptr<e2e::Background> server_;
};

}  // namespace chaos::fake
