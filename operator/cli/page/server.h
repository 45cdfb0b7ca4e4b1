// Serves the page and its state on 127.0.0.1.
//
// Other users of the machine can connect to the port, so every path begins with a random token.
// A web site can point its own name at 127.0.0.1, so the Host header has to be ours.
//
// Thread safety: `publish` from any thread.
#pragma once

#include <atomic>
#include <mutex>
#include <string>

#include "base/json_fwd.h"
#include "runtime/http_server.h"

namespace cli::page {

class PageServer {
  public:
    // Returns the page's URL. `port` 0: any free one.
    base::Result<std::string> listen(uint16_t port);
    void publish(const base::Json& state);

  private:
    void serve(const std::string& path, const char* type, std::function<std::string()> body);

    std::mutex mutex_;
    std::string state_;
    std::atomic<uint16_t> port_{0};
    runtime::HttpServer server_;  // last, because its thread uses the other members
};

}  // namespace cli::page
