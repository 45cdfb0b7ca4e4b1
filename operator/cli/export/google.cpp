#include <algorithm>

#include "cli/export/export.h"

namespace cli {
namespace {

using base::Json;

// What the API allows.
constexpr int64_t kLongestStale = 604800;

bool isWhole(const std::string& match) {
    return match.find('*') == std::string::npos;
}

// A URL map knows whole paths and prefixes.
bool hasRule(const api::CdnPath& path) {
    return isWhole(path.match) || path.match.find('*') == path.match.size() - 1;
}

// Of a path that also answers for those before it that have no rule: as fine as all their keys.
api::CacheKey keyOfRule(const std::vector<api::CdnPath>& paths, size_t index) {
    api::CacheKey out = paths[index].cacheKey;
    for (size_t i = 0; i < index; ++i) {
        if (hasRule(paths[i]) || !keptWithoutCookieRules(paths[i])) {
            continue;
        }
        const auto& other = paths[i].cacheKey;
        if (other.query != out.query) {
            out.query.reset();
        }
        for (const auto& header : other.headers) {
            if (!out.hasHeader(header)) {
                out.headers.push_back(header);
            }
        }
    }
    return out;
}

Json keyPolicy(const api::CacheKey& key) {
    Json out{{"includeHost", true},
             {"includeProtocol", true},
             {"includeQueryString", !key.query || !key.query->empty()}};
    if (key.query && !key.query->empty()) {
        out["queryStringWhitelist"] = *key.query;
    }
    // The host is in every key, and who sends Authorization gets nothing that is kept.
    if (auto headers = headersBut(key, {"Host", "Authorization"}); !headers.empty()) {
        out["includeHttpHeaders"] = std::move(headers);
    }
    return out;
}

Json backend(const std::string& name) {
    return {{"name", name}, {"loadBalancingScheme", "EXTERNAL_MANAGED"}, {"protocol", "HTTPS"}};
}

Json keptBackend(const std::string& name, const api::Cdn& cdn, size_t index) {
    Json out = backend(name);
    const auto& path = cdn.paths[index];
    // Any other mode would store a response that the origin made for one visitor's credentials.
    Json policy{{"cacheMode", "USE_ORIGIN_HEADERS"},
                {"negativeCaching", false},
                {"serveWhileStale", std::min(cdn.staleIfErrorSeconds, kLongestStale)},
                {"requestCoalescing", true},
                {"bypassCacheOnRequestHeaders", Json::array({{{"headerName", "Authorization"}}})},
                {"cacheKeyPolicy", keyPolicy(keyOfRule(cdn.paths, index))}};
    if (path.compress) {
        out["compressionMode"] = "AUTOMATIC";
    }
    out["enableCDN"] = true;
    out["cdnPolicy"] = policy;
    return out;
}

}  // namespace

std::vector<Json> googleCloudConfig(const api::ScalableApp& app, const ExportNames& names) {
    std::string rest = app.name + "-rest";
    std::vector<Json> out{backend(rest)};
    out.back()["enableCDN"] = false;
    auto routes = Json::array();
    for (size_t i = 0; i < app.cdn->paths.size(); ++i) {
        const auto& path = app.cdn->paths[i];
        bool kept = keptWithoutCookieRules(path);
        if (!hasRule(path) && kept) {
            continue;
        }
        std::string name = app.name + "-path-" + std::to_string(i);
        if (kept) {
            out.push_back(keptBackend(name, *app.cdn, i));
        }
        // A later path would keep what must not be kept: all that begins like it goes through.
        Json match = isWhole(path.match)
                         ? Json{{"fullPathMatch", path.match}}
                         : Json{{"prefixMatch", path.match.substr(0, path.match.find('*'))}};
        routes.push_back({{"priority", i + 1},
                          {"matchRules", Json::array({match})},
                          {"service", "global/backendServices/" + (kept ? name : rest)}});
    }
    std::string service = "global/backendServices/" + rest;
    out.push_back(
        {{"name", app.name},
         {"defaultService", service},
         {"hostRules",
          Json::array({{{"hosts", Json::array({names.host})}, {"pathMatcher", "paths"}}})},
         {"pathMatchers",
          Json::array(
              {{{"name", "paths"}, {"defaultService", service}, {"routeRules", routes}}})}});
    return out;
}

std::vector<std::string> googleCloudNotes(const api::Cdn& cdn) {
    std::vector<std::string> out;
    for (const auto& path : cdn.paths) {
        if (!hasRule(path)) {
            std::string prefix = path.match.substr(0, path.match.find('*'));
            out.push_back("paths: `*` can stand at the end only, so " +
                          (keptWithoutCookieRules(path)
                               ? "there is no rule for " + path.match +
                                     ": a later path that matches counts, else it goes through"
                               : "for " + path.match + " all below " + prefix + " goes through"));
        }
    }
    for (auto& note : applying({
             {true,
              "ttlSeconds, clientTTLSeconds, negativeTTLSeconds: a response is cached only for as "
              "long as the origin's Cache-Control says"},
             {true,
              "staleWhileRevalidateSeconds: the same as staleIfErrorSeconds (7 days at most)"},
             {anyKept(cdn, keptWithoutCookieRules),
              "credentials: the origin sees cookies and other headers on every path; a response "
              "that depends on them must not say public or max-age without private"},
             {anyKept(cdn,
                      [](const api::CdnPath& path) { return path.cacheKey.query.has_value(); }),
              kOriginSeesWholeQuery},
             {anyKept(cdn, hasBypassCookies), kNoBypassByCookie},
             {anyKept(cdn, &api::CdnPath::ttlFromOrigin),
              "ttlFromOrigin: Surrogate-Control is not read"},
             {anyKeyHas(cdn, "Cookie"), kNoKeyOfCookies},
             {anyKeyHas(cdn, "Authorization"), kNoKeyOfAuthorization},
             {cdn.origins.size() > 1,
              "origins: the order of several needs a failover policy of backends"},
             {true, "backends: add the groups of your origin to each backend service"},
         })) {
        out.push_back(std::move(note));
    }
    return out;
}

}  // namespace cli
