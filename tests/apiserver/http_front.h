// Serves the in-memory API server over HTTP/1.1 on loopback, for real processes and transports.
// Give the server the system clock, so that watches time out.
//
// Injected faults happen on the connection. Another process can control the server with:
//
//   POST /control/inject   {"kind":"CutInLine","part":"/pods","lines":2,"times":1}
//   POST /control/compact, /control/cut, /control/bookmark
//   POST /control/freeze   {"version":120}, or {} to unfreeze
//
// All members are thread-safe. Each connection has its own thread.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <stop_token>
#include <string>

#include "apiserver/server.h"
#include "support/http_stub.h"

namespace test {

class HttpFront {
  public:
    // A callback for each request, called once its status is known (for a watch, when it opens).
    using Log =
        std::function<void(const std::string& method, const std::string& target, int status)>;

    explicit HttpFront(std::shared_ptr<ApiServer> server, Log log = {},
                       std::optional<support::StubTls> tls = std::nullopt);
    ~HttpFront();
    HttpFront(const HttpFront&) = delete;
    HttpFront& operator=(const HttpFront&) = delete;

    int port() const { return stub_->port(); }
    std::string url() const { return stub_->url(); }
    // Returns a kubeconfig without credentials or TLS, for the namespace "default".
    std::string kubeconfig() const;
    // Breaks every connection, as a server restart does.
    void dropConnections() { stub_->dropConnections(); }

  private:
    void handle(const support::StubRequest& request, support::StubReply& reply);
    void answer(const ApiServer::Exchange& exchange, support::StubReply& reply);
    void serveWatch(WatchHandle& watch, support::StubReply& reply);
    void control(const support::StubRequest& request, support::StubReply& reply);

    std::shared_ptr<ApiServer> server_;
    Log log_;
    std::stop_source stop_;
    std::unique_ptr<support::HttpStub> stub_;
};

// Parses the body of /control/inject. Returns nothing if it does not describe a fault.
std::optional<Fault> faultOf(const base::Json& json);

}  // namespace test
