#include "shop/routes.h"

#include <string>
#include <thread>

#include "shop/burn.h"
#include "shop/json.h"
#include "shop/page.h"
#include "shop/query.h"
#include "shop/stores/bucket.h"
#include "shop/trouble.h"

namespace shop {
namespace {

constexpr Number kBurn{.name = "ms", .fallback = 100, .most = 10000};

// {"hostname":"shop-web-abc12","zone":"z1","version":"1.0"}: which pod, where, of which rollout.
Response whoAnswers(const Options& options, const std::string& hostname) {
    std::string body = "{\"hostname\":" + jsonText(hostname);
    if (!options.zone.empty()) {
        body += ",\"zone\":" + jsonText(options.zone);
    }
    body += ",\"version\":" + jsonText(options.version) + "}\n";
    return {.type = "application/json", .body = std::move(body)};
}

Response burnPage(const Request& request) {
    const auto milliseconds = number(request.query, kBurn);
    if (!milliseconds) {
        return refusal(request.query, kBurn);
    }
    burn(std::chrono::milliseconds(*milliseconds));
    return {.body = "burned " + std::to_string(*milliseconds) + " ms\n"};
}

// Occupies a thread without using the CPU, as a call to a slow service does.
Response waitPage(const Request& request) {
    const auto milliseconds = number(request.query, kBurn);
    if (!milliseconds) {
        return refusal(request.query, kBurn);
    }
    std::this_thread::sleep_for(std::chrono::milliseconds(*milliseconds));
    return {.body = "waited " + std::to_string(*milliseconds) + " ms\n"};
}

// For people a page to click on, for programs the line that they have always had.
std::function<Response(const Request&)> frontPage(Response forPrograms,
                                                  const BucketAccess& bucket) {
    forPrograms.headers.push_back({.name = "Vary", .value = "Accept"});
    return [forPrograms = std::move(forPrograms),
            forBrowsers =
                page(bucket.given() ? Bucket::originOf(bucket.url) : "")](const Request& request) {
        const bool isBrowser = request.accept.find("text/html") != std::string_view::npos;
        return isBrowser ? forBrowsers : forPrograms;
    };
}

}  // namespace

std::vector<Route> routes(const Options& options, const std::string& hostname,
                          const std::shared_ptr<Trouble>& trouble) {
    std::vector<Route> out{
        {.path = "/", .answer = frontPage(whoAnswers(options, hostname), options.stores.bucket)},
        // The same for everybody until the next rollout: what an edge may keep.
        {.path = "/static/version",
         .answer = [page = whoAnswers(options, hostname)](auto&) { return page; }},
        {.path = "/healthz",
         .spared = true,
         .answer = [](auto&) { return Response{.body = "ok\n"}; }},
        {.path = "/burn", .slow = true, .answer = burnPage},
        {.path = "/wait", .slow = true, .answer = waitPage},
        {.path = "/wait", .method = Method::Post, .slow = true, .answer = waitPage},
    };
    for (Route& file : pageFiles()) {
        out.push_back(std::move(file));
    }
    if (trouble) {
        out.push_back({.path = "/trouble",
                       .method = Method::Post,
                       .spared = true,
                       .answer = [trouble](auto& request) { return trouble->set(request.query); }});
        out.push_back({.path = "/counts", .spared = true, .answer = [trouble](auto&) {
                           return trouble->counts();
                       }});
    }
    return out;
}

}  // namespace shop
