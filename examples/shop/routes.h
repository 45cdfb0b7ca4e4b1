// The route table for requests that need no data store. The other routes are in shop.cpp.
//
// To add a page, add a row. Mark a route as `slow` if it waits for a store or computes. The server
// runs slow routes on worker threads, so that /healthz responds under any load.
//
// `answer` is called from several threads at once and must not throw.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "shop/options.h"

namespace shop {

struct Request {
    std::string_view path;         // for example "/burn"
    std::string_view query;        // for example "ms=50", without the question mark
    std::string_view body = {};    // a form body, encoded like a query
    std::string_view accept = {};  // the Accept header
    std::string_view cookie = {};
    std::string_view id = {};  // the X-Request-Id header
    std::string_view host = {};
};

struct Header {
    std::string name;
    std::string value;
};

struct Response {
    unsigned status = 200;
    std::string type = "text/plain; charset=utf-8";
    std::string body;
    std::vector<Header> headers = {};
};

enum class Method { Get, Post };  // Get also matches HEAD

struct Route {
    std::string path;
    Method method = Method::Get;
    bool slow = false;
    bool spared = false;  // exempt from injected faults and from request counts
    std::function<Response(const Request&)> answer;
};

class Trouble;

// Returns the routes. `trouble` injects faults, and is null if fault injection is disabled.
std::vector<Route> routes(const Options& options, const std::string& hostname,
                          const std::shared_ptr<Trouble>& trouble = nullptr);

}  // namespace shop
