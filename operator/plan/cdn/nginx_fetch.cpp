// The inner server of a cached path. It rewrites a response for the cache in front of it.
#include "plan/cdn/embedded.h"
#include "plan/cdn/nginx_parts.h"
#include "plan/common/filled.h"

namespace plan::nginx {
namespace {

// Counts the fetch, and marks the rule and the URL if the response is not stored.
std::string noted(const std::string& index) {
    return tally("fetched", "") + filled(withoutComments(kCdnCacheNoteConf), {{"index", index}});
}

std::string pathRules(const NginxModel& model, const api::CdnPath& path, const std::string& index) {
    auto out = sharedRequestMark(model) +
               filled(withoutComments(kCdnCacheFetchConf),
                      {{"originSeconds", number(model.originSeconds)}, {"index", index}});
    if (path.ttlFromOrigin) {  // before 1.23, nginx follows the first of Cache-Control and Expires
        out += "            add_header Expires $upstream_http_expires always;\n";
    }
    if (!headersHandledByEdge(path).empty()) {
        out += "            proxy_hide_header Vary;\n            add_header Vary $edge_vary_" +
               index + " always;\n";
    }
    return out + tally("failed", "edge_failed") + tally("refused", "edge_refused") + noted(index) +
           "            proxy_pass http://origins-0$edge_lane;\n";
}

// After the status 461, the public server sends the request again, with all that the visitor sent.
std::string againLocations(const std::string& index) {
    return filled(withoutComments(kCdnCacheAgainConf),
                  {{"noted", noted(index)}, {"counted", tally("fetched", "")}});
}

// The cache would otherwise keep a copy for each value of a header that the origin did not get.
std::string varyMaps(const api::CdnPath& path, const std::string& index) {
    std::string out;
    std::string from = "$upstream_http_vary";
    const auto headers = headersHandledByEdge(path);
    for (const auto& header : headers) {
        const auto to = (header == headers.back() ? "$edge_vary_" : "$edge_vary_first_") + index;
        out += filled(kCdnVaryConf, {{"from", from}, {"to", to}, {"header", header}});
        from = to;
    }
    return out;
}

}  // namespace

std::vector<std::string> headersHandledByEdge(const api::CdnPath& path) {
    std::vector<std::string> out;
    if (path.compress) {
        out.emplace_back("Accept-Encoding");
    }
    if (!path.bypassCookies.empty()) {
        out.emplace_back("Cookie");
    }
    return out;
}

// The grace of an answer ends for connections that break only, not for errors that are answered:
// where there is an old copy, an error is made a broken connection.
std::string pathServer(const NginxModel& model, const api::CdnPath& path,
                       const std::string& index) {
    std::string out = varyMaps(path, index) + upstream("path-" + index, member("path-" + index)) +
                      serverOn("path-" + index) + std::string(path.compress ? kCdnGzipConf : "") +
                      // "X_Original_URL" must not get past kLeftOut into an answer for everybody.
                      "        underscores_in_headers off;\n"
                      "        ignore_invalid_headers on;\n";
    if (model.cdn.staleIfErrorSeconds == 0 && !path.ttlFromOrigin) {
        return out + "        location / {\n" + pathRules(model, path, index) + "        }\n" +
               againLocations(index) + "    }\n";
    }
    return out + againLocations(index) +
           "        recursive_error_pages on;\n"
           "        location / {\n"
           "            error_page 418 = @expired;\n"
           "            if ($http_x_edge_cache = EXPIRED) {\n"
           "                return 418;\n"
           "            }\n" +
           pathRules(model, path, index) +
           "        }\n"
           "        location @expired {\n"
           "            proxy_intercept_errors on;\n"
           "            error_page 500 501 502 503 504 = @broken;\n" +
           pathRules(model, path, index) +
           "        }\n"
           "        location @broken {\n" +
           tally("fetched", "") + tally("failed", "") +
           "            return 444;\n"
           "        }\n"
           "    }\n";
}

}  // namespace plan::nginx
