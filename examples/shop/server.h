// An HTTP/1.1 server with keep-alive and graceful shutdown.
//
// The thread that calls run() does all reading and writing. Slow routes run on a fixed number of
// worker threads behind a bounded queue. When the queue is full, the server responds with 503
// immediately, so its memory and thread count are bounded under any load.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <vector>

#include "shop/routes.h"

namespace shop {

struct ServerOptions {
    uint16_t port = 8080;
    std::size_t workers = 4;
    std::size_t queue = 64;
    std::chrono::seconds grace{25};
    std::shared_ptr<Trouble> trouble = nullptr;  // injects faults, except in `spared` routes
};

class Server {
  public:
    // Starts listening. Throws std::system_error if the port cannot be bound.
    Server(const ServerOptions& options, std::vector<Route> routes);
    ~Server();

    // Returns the actual listening port, which is useful if the configured port was 0.
    uint16_t port() const;

    // Serves until SIGTERM or SIGINT, then until all requests finish or the grace period ends.
    // Returns the number of requests that were cut off.
    std::size_t run();

  private:
    class Impl;
    std::unique_ptr<Impl> impl_;
};

}  // namespace shop
