// Serves the status web page of the `open` command on 127.0.0.1. Other local users can connect to
// the port, so every path begins with a random token. The Host header is checked to prevent DNS
// rebinding. Any thread may call publish().
#pragma once

#include <atomic>
#include <mutex>
#include <string>

#include "base/json_fwd.h"
#include "runtime/http_server.h"

namespace cli::page {

class PageServer {
  public:
    // Starts the server and returns the page's URL. A `port` of 0 picks a free port.
    base::Result<std::string> listen(uint16_t port);
    void publish(const base::Json& state);

  private:
    void serve(const std::string& path, const char* type, std::function<std::string()> body);

    std::mutex mutex_;
    std::string state_;
    std::atomic<uint16_t> port_{0};
    runtime::HttpServer server_;  // declared last, because its thread uses the other members
};

}  // namespace cli::page
