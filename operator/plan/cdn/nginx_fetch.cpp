// The inner server of a cached path. It rewrites a response for the cache in front of it.
#include "plan/cdn/embedded.h"
#include "plan/cdn/nginx_parts.h"
#include "plan/common/filled.h"

namespace plan::nginx {
namespace {

// Where there is an old copy, an error becomes the status 468. The public server then serves that
// copy if it may (expired.conf).
constexpr const char* kErrorsBreak =
    "            proxy_intercept_errors on;\n"
    "            error_page 500 501 502 503 504 = @broken;\n";

// The step `expired` (steps.conf) is no fetch, so it is not counted and leaves no mark.
constexpr const char* kToRenewal =
    "            if ($http_x_edge_step = expired) {\n"
    "                access_log off;\n"
    "                return 465;\n"
    "            }\n";

std::string toOrigins(const api::CdnPath& path, const std::string& index) {
    return "            proxy_pass http://origins-0$edge_lane" +
           (path.ttlFromOrigin && path.cacheKey.query ? "$edge_sent_uri_" + index : "") + ";\n";
}

// With `compress`, a stored 404 or 410 would leave the old copy in the other encoding.
bool isReplacedBy404(const api::CdnPath& path) {
    return path.negativeTTLSeconds > 0 && !path.compress;
}

// What the locations inherit. A response that is not stored leaves marks for the next visitors.
std::string pathRules(const NginxModel& model, const api::CdnPath& path, const std::string& index) {
    auto out = sharedRequestMark(model, "$edge_for_all") +
               filled(withoutComments(kCdnCacheFetchConf),
                      {{"originSeconds", number(model.originSeconds)},
                       {"replacedBy404", isReplacedBy404(path) ? "1" : "0"},
                       {"index", index}});
    if (!headersHandledByEdge(path).empty()) {
        out += "            proxy_hide_header Vary;\n            add_header Vary $edge_vary_" +
               index + " always;\n";
    }
    out += tally("failed", "edge_failed") + tally("refused", "edge_refused") +
           tally("fetched", "edge_miss");
    if (!path.ttlFromOrigin) {
        return out + filled(kCdnCacheNoteConf, {{"index", index}});
    }
    return out + filled(withoutComments(kCdnStepsFetchConf), {{"index", index},
                                                              {"url", uriOf(path, index)},
                                                              {"epochFolder", kEdgeEpochFolder},
                                                              {"counted", tally("fetched", "")},
                                                              {"breaks", kErrorsBreak},
                                                              {"pass", toOrigins(path, index)}});
}

// A visitor's own page may hold a secret, which its compressed size can reveal.
std::string fetchRules(const api::CdnPath& path, const std::string& index) {
    return std::string(path.compress && path.ttlFromOrigin
                           ? "            if ($edge_for_all = \"\") {\n"
                             "                gzip off;\n"
                             "            }\n"
                           : "") +
           toOrigins(path, index);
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

// After the status 461, the public server sends the request again, with all that the visitor sent.
std::string pathServer(const NginxModel& model, const api::CdnPath& path,
                       const std::string& index) {
    std::string out = varyMaps(path, index) + upstream("path-" + index, member("path-" + index)) +
                      serverOn("path-" + index) + std::string(path.compress ? kCdnGzipConf : "") +
                      // "X_Original_URL" must not get past kLeftOut into an answer for everybody.
                      "        underscores_in_headers off;\n"
                      "        ignore_invalid_headers on;\n" +
                      pathRules(model, path, index) +
                      filled(withoutComments(kCdnCacheAgainConf),
                             {{"counted", path.ttlFromOrigin ? "" : tally("fetched", "")}}) +
                      "        location / {\n";
    if (path.ttlFromOrigin) {
        out += kToRenewal + divert("$http_x_edge_step = renewal", 419, "@renewal") +
               "            proxy_read_timeout " + number(passedSeconds(model)) + "s;\n";
    } else if (model.cdn.staleIfErrorSeconds == 0) {
        return out + fetchRules(path, index) + "        }\n    }\n";
    }
    return out + divert("$http_x_edge_cache = EXPIRED", 418, "@expired") + fetchRules(path, index) +
           "        }\n        location @expired {\n" + kErrorsBreak + fetchRules(path, index) +
           "        }\n        location @broken {\n" + tally("fetched", "") + tally("failed", "") +
           "            add_header X-Edge-Final-Status $edge_final_status always;\n"
           "            return 468;\n        }\n    }\n";
}

}  // namespace plan::nginx
