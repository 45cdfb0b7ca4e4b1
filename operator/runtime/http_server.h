// A small HTTP server for probes, metrics and read-only pages (Boost.Beast): bounded headers,
// bounded body, time-outs, at most 64 connections: a further one ends the one that is idle longest.
//
//   runtime::HttpServer server;
//   server.handle("/healthz", [](const auto&) { return runtime::ServerResponse{200, "ok"}; });
//   auto port = server.listen("", 8080);   // every address; port 0: any free one, the answer names it
//
// Thread safety: handle before listen; handlers run on the server's thread and must not block.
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
    std::string host = {};  // the Host header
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
    ~HttpServer();  // stop()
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
