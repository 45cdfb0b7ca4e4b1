// What the shop answers, without a word about sockets: a table of routes.
//
//   for (const shop::Route& route : shop::routes(options, "shop-web-abc12")) { ... }
//
// These need no store; what does is in shop.cpp. To add a page, add a row. One that waits (for a
// database, a cache) or computes is `slow`: the server calls it on a worker thread, so that
// /healthz is answered at any load.
//
// Thread safety: `answer` is called from several threads at once; it may throw nothing.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "shop/options.h"

namespace shop {

struct Request {
    std::string_view path;         // "/burn"
    std::string_view query;        // "ms=50", without the question mark
    std::string_view body = {};    // of a form: written like a query
    std::string_view accept = {};  // the headers of these names
    std::string_view cookie = {};
    std::string_view id = {};  // X-Request-Id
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

enum class Method { Get, Post };  // Get: HEAD as well

struct Route {
    std::string path;
    Method method = Method::Get;
    bool slow = false;
    bool spared = false;  // from trouble, and not counted
    std::function<Response(const Request&)> answer;
};

class Trouble;

// `trouble`: null where none is allowed.
std::vector<Route> routes(const Options& options, const std::string& hostname,
                          const std::shared_ptr<Trouble>& trouble = nullptr);

}  // namespace shop
