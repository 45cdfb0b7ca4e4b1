#include <algorithm>

#include "cli/export/export.h"

namespace cli {
namespace {

using base::Json;

Json listOf(Json items) {
    auto count = items.size();
    return {{"Quantity", count}, {"Items", std::move(items)}};
}

Json allMethods() {
    Json out = listOf(Json::array({"GET", "HEAD", "OPTIONS", "PUT", "PATCH", "POST", "DELETE"}));
    out["CachedMethods"] = listOf(Json::array({"GET", "HEAD"}));
    return out;
}

Json originOf(const api::CdnOrigin& origin, const ExportNames& names) {
    bool tls = origin.isWeb() || origin.usesTls();
    return {{"Id", origin.name},
            {"DomainName", origin.isWeb() ? names.origin : origin.host},
            {"CustomOriginConfig",
             {{"HTTPPort", tls ? 80 : origin.port},
              {"HTTPSPort", 443},
              {"OriginProtocolPolicy", tls ? "https-only" : "http-only"},
              {"OriginSslProtocols", listOf(Json::array({"TLSv1.2"}))}}}};
}

// What is forwarded is in the key, and what is not the origin does not see.
Json forwardedFor(const api::CdnPath& path) {
    const auto& key = path.cacheKey;
    bool query = !key.query || !key.query->empty();
    Json headers = Json::array({"Host", "Authorization"});
    for (auto& header : headersBut(key, {"Host", "Authorization"})) {
        headers.push_back(std::move(header));
    }
    Json out{{"QueryString", query},
             {"Cookies", {{"Forward", "none"}}},
             {"Headers", listOf(std::move(headers))}};
    if (key.query && query) {
        out["QueryStringCacheKeys"] = listOf(Json(*key.query));
    }
    return out;
}

// Everything goes through, nothing is kept.
Json passed(const std::string& target) {
    return {{"TargetOriginId", target},
            {"ViewerProtocolPolicy", "redirect-to-https"},
            {"AllowedMethods", allMethods()},
            {"Compress", false},
            {"MinTTL", 0},
            {"DefaultTTL", 0},
            {"MaxTTL", 0},
            {"ForwardedValues",
             {{"QueryString", true},
              {"Cookies", {{"Forward", "all"}}},
              {"Headers", listOf(Json::array({"*"}))}}}};
}

Json behaviour(const api::CdnPath& path, const std::string& target) {
    Json out{{"PathPattern", path.match}};
    out.update(passed(target));
    if (keptWithoutCookieRules(path)) {
        out["Compress"] = true;
        out["DefaultTTL"] = path.ttlSeconds;
        constexpr int64_t kLongestTtl = 31536000;
        out["MaxTTL"] = path.ttlFromOrigin ? kLongestTtl : path.ttlSeconds;
        out["ForwardedValues"] = forwardedFor(path);
    }
    return out;
}

Json groupOf(const std::vector<api::CdnOrigin>& origins) {
    auto members = Json::array({{{"OriginId", origins[0].name}}, {{"OriginId", origins[1].name}}});
    return {{"Id", "in-order"},
            {"FailoverCriteria", {{"StatusCodes", listOf(Json::array({502, 503, 504}))}}},
            {"Members", listOf(std::move(members))}};
}

}  // namespace

Json cloudFrontConfig(const api::ScalableApp& app, const ExportNames& names) {
    const auto& cdn = *app.cdn;
    auto origins = Json::array();
    for (const auto& origin : cdn.origins) {
        origins.push_back(originOf(origin, names));
    }
    // For the reader to use: a behaviour that leads to a group may not allow POST.
    auto groups = Json::array();
    if (cdn.origins.size() > 1) {
        groups.push_back(groupOf(cdn.origins));
    }
    auto behaviours = Json::array();
    int64_t negative = 0;
    for (const auto& path : cdn.paths) {
        behaviours.push_back(behaviour(path, cdn.origins.front().name));
        negative = std::max(negative, path.negativeTTLSeconds);
    }
    auto errors = Json::array({{{"ErrorCode", 404}, {"ErrorCachingMinTTL", negative}}});
    // Kept for ten seconds where nothing else is said.
    for (int code : {405, 414, 500, 501, 502, 503, 504}) {
        errors.push_back({{"ErrorCode", code}, {"ErrorCachingMinTTL", 0}});
    }
    return {{"CallerReference", app.namespace_ + "/" + app.name},
            {"Comment", "ScalableApp " + app.namespace_ + "/" + app.name},
            {"Enabled", true},
            {"Aliases", listOf(Json::array({names.host}))},
            {"Origins", listOf(std::move(origins))},
            {"OriginGroups", listOf(std::move(groups))},
            {"DefaultCacheBehavior", passed(cdn.origins.front().name)},
            {"CacheBehaviors", listOf(std::move(behaviours))},
            {"CustomErrorResponses", listOf(std::move(errors))}};
}

std::vector<std::string> cloudFrontNotes(const api::Cdn& cdn) {
    bool kept = std::any_of(cdn.paths.begin(), cdn.paths.end(), keptWithoutCookieRules);
    bool several = cdn.origins.size() > 1;
    return applying({
        {true,
         "staleIfErrorSeconds, staleWhileRevalidateSeconds: taken from the origin's Cache-Control "
         "only"},
        {anyKept(cdn, [](const api::CdnPath& path) { return path.clientTTLSeconds > 0; }),
         "clientTTLSeconds: needs a response headers policy"},
        {kept, "ttlSeconds: a shorter max-age of the origin counts"},
        {kept,
         "Set-Cookie: removed from responses on cached paths, and the response is cached; name a "
         "path where clients get a session with ttlSeconds 0"},
        {kept, kOriginSeesNoCookie},
        {kept,
         "Authorization: responses are cached for clients that send the same one, unless they say "
         "private or no-store"},
        {anyKept(cdn, hasBypassCookies), kNoBypassByCookie},
        {anyKept(cdn, &api::CdnPath::ttlFromOrigin),
         "ttlFromOrigin: CDN-Cache-Control and Surrogate-Control are not read"},
        {anyKeyHas(cdn, "Cookie"), kNoKeyOfCookies},
        {anyKept(cdn,
                 [](const api::CdnPath& path) {
                     return path.cacheKey.query && !path.cacheKey.query->empty();
                 }),
         kOriginSeesWholeQuery},
        {true, "negativeTTLSeconds: for 404 alone, and one for all paths, the largest"},
        {several,
         "origins: the first one only, as CloudFront allows no POST where it has others to ask; "
         "where a path needs GET and HEAD only, let its TargetOriginId be in-order and its "
         "AllowedMethods these two"},
        {cdn.origins.size() > 2, "origins: in-order has the first two"},
        {std::any_of(cdn.origins.begin(), cdn.origins.end(),
                     [](const api::CdnOrigin& origin) { return !origin.isWeb(); }),
         "origins: each receives the client's Host header, not its own name"},
        {true, "ViewerCertificate: add the certificate of your host name"},
    });
}

}  // namespace cli
