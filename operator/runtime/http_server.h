// A small HTTP server for probes, metrics and read-only pages. It limits header size, body size and
// time. Beyond 64 connections, a new connection closes the one that has been idle longest.
//
//   server.handle("/healthz", [](const auto&) { return runtime::ServerResponse{200, "ok"}; });
//   auto port = server.listen("", 8080);   // "" means all addresses, and port 0 any free port
//
// Call handle() before listen(). Handlers run on the server's thread and must not block.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>

#include "base/result.h"

namespace runtime {

struct ServerRequest {
    std::string method;
    std::string path;
    std::string query;
    std::string host = {};
};

struct ServerResponse {
    int status = 200;
    std::string body;
    std::string contentType = "text/plain; charset=utf-8";
    std::map<std::string, std::string> headers = {};
};

class HttpServer {
  public:
    HttpServer();
    ~HttpServer();  // calls stop()
    HttpServer(const HttpServer&) = delete;
    HttpServer& operator=(const HttpServer&) = delete;

    void handle(const std::string& path,
                std::function<ServerResponse(const ServerRequest&)> handler);
    base::Result<uint16_t> listen(const std::string& address, uint16_t port);
    void stop();

  private:
    struct Impl;
    std::unique_ptr<Impl> impl_;
};

}  // namespace runtime
